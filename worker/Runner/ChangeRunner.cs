using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Worker.Approvals;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Runs the steps of a change until it has an outcome. This is the only loop that retries within a change. It
/// classifies the failures of servers, ends superseded changes, and waits between steps with <see cref="RunWaiter"/>.
/// An exception that it does not classify makes the event pump deliver the change again. Thread-safe.
/// </summary>
internal sealed class ChangeRunner(
    KindControllers controllers,
    ProgressDeadlineFactory deadlines,
    CachedReader cache,
    WaitingUpdateGuard waitingUpdates,
    TenantGuard tenants,
    PolicyGuard policies,
    AcceptanceGuard acceptance,
    IdentityGuard identities,
    HoldGuard holds,
    ReceivedApprovals approvals,
    ResourceApplier resources,
    DeletionSteps deletions,
    OutcomeReporter reporter,
    ImpactMeter impact,
    TimeProvider time
)
{
    /// <summary>Reconciles a resource to its desired state.</summary>
    /// <param name="resource">What is known about the live resource. The run keeps it up to date.</param>
    /// <param name="supersededToken">Canceled when a newer change of the same resource is queued.</param>
    public async Task<Outcome> ApplyAsync(
        PlatformEvent.ChangeRequested request,
        DesiredResource desired,
        TrackedResource resource,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        approvals.Set(request.Resource, request.Approval);
        var controller = controllers.Get(request.Resource.Kind);
        var parent = controller.ParentOf(desired);
        var watched = parent is null ? resource.Key.Type : ResourceKinds.ObjectOf(parent).Type;
        using var dependency = deadlines.StartDependencyWait(
            Dependencies.Of(desired.Manifest),
            watched,
            supersededToken
        );
        var run = controller.CreateRun(
            new RunContext(request, resource, dependency, time.GetUtcNow(), supersededToken),
            desired
        );
        var outcome = await impact.MeasureAsync(run, Dependencies.Of(desired.Manifest), () =>
            RunAsync(controller, run, parent, () => TakeStepAsync(controller, run, stoppingToken), stoppingToken)
        );
        controller.RecordOutcome(run, outcome);

        // A dependent controller has further checks, so it accepts the manifest itself.
        if (controller is not DependentController)
            acceptance.AcceptIfApplied(run);

        // The change has run, so its outcome must be reported even if the process is stopping.
        await acceptance.StoreAppliedAsync(run, CancellationToken.None);
        await acceptance.StoreAsync(run, CancellationToken.None);
        return outcome;
    }

    /// <summary>Deletes a resource that was removed from Git.</summary>
    /// <param name="supersededToken">
    /// Canceled when a newer change of the same resource is queued. That change may restore the resource, which must
    /// then keep its data.
    /// </param>
    public async Task<Outcome> DeleteAsync(
        PlatformEvent.ChangeRequested request,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        var controller = controllers.Get(request.Resource.Kind);
        var key = ResourceKinds.ObjectOf(request.Resource);
        var manifest = KubeObject.Of(key.Type, request.Manifest);
        using var dependency = deadlines.StartDependencyWait(Dependencies.Of(manifest), key.Type, supersededToken);
        var run = new DeleteRun(
            new RunContext(request, new TrackedResource(key), dependency, time.GetUtcNow(), supersededToken)
        );
        return await impact.MeasureAsync(run, Dependencies.Of(manifest), () =>
            RunAsync(
                controller,
                run,
                parent: null,
                () => deletions.TakeAsync(controller, run, stoppingToken),
                stoppingToken
            )
        );
    }

    private async Task<Outcome> RunAsync(
        IKindController controller,
        Run run,
        ResourceKey? parent,
        Func<Task<StepResult>> takeStep,
        CancellationToken stoppingToken
    )
    {
        run.Controller = controller;
        var waiter = new RunWaiter(controller, run, parent, deadlines, cache, reporter, time);
        using var trace = new StepTrace();
        using var writes = WriteScope.BeginChange(run);
        while (true)
        {
            waiter.BeginStep();
            if (await StepAndWaitAsync(waiter, () => trace.RunAsync(takeStep), stoppingToken) is { } outcome)
                return WithPartialEffects(outcome, run);
            if (run.IsSuperseded)
                return WithPartialEffects(new Outcome.Superseded(0), run);
        }
    }

    /// <summary>Runs the checks that every kind shares, and then the step of the controller.</summary>
    private async Task<StepResult> TakeStepAsync(
        IKindController controller,
        ChangeRun run,
        CancellationToken cancellationToken
    )
    {
        var stopped = await waitingUpdates.CheckAsync(run, cancellationToken)
            ?? await tenants.CheckAsync(run, cancellationToken)
            ?? await policies.CheckAsync(run, cancellationToken)
            ?? await acceptance.CheckAsync(run, cancellationToken)
            ?? await identities.CheckAsync(run, cancellationToken)
            ?? await holds.CheckAsync(controller, run, cancellationToken);
        if (stopped is not null)
            return stopped;

        // The status of an object in a server includes the record. Other changes can take hours, and write no status.
        if (ResourceKinds.Get(run.Desired.Key.Kind).Category != KindCategory.ServerObject)
            await acceptance.StoreAppliedAsync(run, cancellationToken);

        // A move must not revert drift. A dependent controller leaves drift alone, and updates the status.
        return run.Request.IsOnlyMove && controller is not DependentController
            ? await resources.ApplyAsync(run, cancellationToken) ?? run.Complete(run.Resource.ToObservedState())
            : await controller.ApplyAsync(run, cancellationToken);
    }

    /// <summary>Adds the writes of a run that ended early, because no later outcome lists them.</summary>
    private static Outcome WithPartialEffects(Outcome outcome, Run run) =>
        outcome is Outcome.Failed or Outcome.Superseded && run.CompletedSteps.Count > 0
            ? outcome with
            {
                PartialEffects = [.. run.CompletedSteps],
            }
            : outcome;

    /// <returns>The outcome; null if the next step is due.</returns>
    private static async Task<Outcome?> StepAndWaitAsync(
        RunWaiter waiter,
        Func<Task<StepResult>> takeStep,
        CancellationToken stoppingToken
    )
    {
        StepResult result;
        try
        {
            result = await takeStep();
        }
        catch (DeletionDeniedException denial)
        {
            result = denial.Result;
        }
        catch (UnconfirmedUpdateException unconfirmed)
        {
            return await waiter.RequestConfirmationAsync(unconfirmed.Message, stoppingToken);
        }
        catch (AdmissionDeniedException denial)
        {
            return await waiter.WaitForAdmissionAsync(denial, stoppingToken);
        }
        catch (ServerApiException failure) when (!failure.IsRejection && waiter.WaitsForServers)
        {
            var unreachable = new StepResult.Requeue(failure.Reason ?? $"{failure.Server}Unreachable", failure.Message);
            return await waiter.WaitForDependencyAsync(unreachable, failure, stoppingToken);
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            return await waiter.RejectAsync(
                rejection.Reason ?? $"RefusedBy{rejection.Server}",
                rejection.Message,
                stoppingToken
            );
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            return await waiter.RejectAsync(rejection.Reason, rejection.Message, stoppingToken);
        }

        return result switch
        {
            Outcome outcome => outcome,
            StepResult.Replan => null,
            StepResult.Requeue { Deadline: { } deadline } rollout => await waiter.WaitForRolloutAsync(
                rollout,
                deadline,
                stoppingToken
            ),
            StepResult.Requeue wait => await waiter.WaitForDependencyAsync(wait, null, stoppingToken),
            _ => throw new System.Diagnostics.UnreachableException(),
        };
    }
}
