using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Cli.Install;

/// <summary>
/// Deletes the objects of an <see cref="UninstallPlan"/>. A command that was interrupted can be run again. Each
/// instance is used once.
/// </summary>
internal sealed class Uninstaller(LiveInstallation installation, IInstallReporter console, Waiter waiter)
{
    private readonly ObjectWriter _writer = new(installation.Api, console);

    public async Task RunAsync(UninstallPlan plan, CancellationToken cancellationToken)
    {
        // The reconciler would recreate deleted resources from Git.
        await StopAsync(Component.Reconciler, plan, cancellationToken);
        // The worker and the webhook still run, so each cluster shuts down in order and its rules still apply.
        await DeleteResourcesAsync(plan, cancellationToken);

        // Without its pods, the webhook configuration would make the API server reject every change to a resource.
        var configurations = plan.Owned.Where(live => InstallTypes.WebhookConfigurations.Contains(live.Key.Type));
        await DeleteAsync(configurations, cancellationToken);
        // A running worker would add the finalizers again.
        await StopAsync(Component.Worker, plan, cancellationToken);
        await RemoveFinalizersAsync(plan, cancellationToken);
        await DeleteAsync(plan.Sources, cancellationToken);
        // Objects that are already deleted are skipped.
        await DeleteAsync(plan.Owned.Reverse(), cancellationToken);

        if (plan.Namespace is not null)
            await DeleteAndWaitAsync("namespace", [plan.Namespace], cancellationToken);
        if (plan.Crds.Count > 0)
        {
            await RequireNoResourcesAsync(cancellationToken);
            await DeleteAndWaitAsync("CRDs", plan.Crds, cancellationToken);
        }

        console.Report("GitOpsKafka is uninstalled.");
    }

    private async Task DeleteAsync(IEnumerable<KubeObject> objects, CancellationToken cancellationToken)
    {
        foreach (var live in objects)
            await _writer.DeleteAsync(live, cancellationToken);
    }

    /// <summary>
    /// Requests all deletions before it waits for any, because a user whose cluster is unreachable is released only
    /// when that cluster is terminating. Dependents come first, because rule GEN-08 ignores only terminating ones.
    /// Sources precede them, because rule KU-103 protects their users.
    /// </summary>
    private async Task DeleteResourcesAsync(UninstallPlan plan, CancellationToken cancellationToken)
    {
        var kinds = plan
            .Resources.GroupBy(live => live.Key.Type)
            .Reverse()
            .OrderBy(kind => kind.Key.Kind != GitSource.KindName)
            .ToList();
        foreach (var kind in kinds)
            await waiter.WaitAsync(
                $"the deletion of the {kind.Key.Plural}",
                () => TryStartDeletionAsync(kind.Key.Plural, [.. kind], cancellationToken),
                cancellationToken
            );
        foreach (var kind in kinds)
            await DeleteAndWaitAsync(kind.Key.Plural, [.. kind], cancellationToken);
    }

    private async Task StopAsync(Component component, UninstallPlan plan, CancellationToken cancellationToken)
    {
        await DeleteAsync(
            plan.Owned.Where(live => live.Key == component.KeyIn(installation.Namespace)),
            cancellationToken
        );
        await waiter.WaitAsync(
            $"the {component.Name} to stop",
            async () =>
                await installation.ListPodsAsync(component, cancellationToken) is [var pod, ..]
                    ? Readiness.Pending(
                        $"pod {pod.Key.Name} still exists",
                        $"if its node is down, run '{installation.Kubectl} delete pod {pod.Key.Name} --force'"
                    )
                    : Readiness.Ready($"the {component.Name} is stopped"),
            cancellationToken
        );
    }

    /// <summary>
    /// Retries, because the API server may call a webhook for a moment after its configuration is deleted.
    /// </summary>
    private Task RemoveFinalizersAsync(UninstallPlan plan, CancellationToken cancellationToken) =>
        waiter.WaitAsync(
            "the removal of the finalizers",
            () => TryRemoveFinalizersAsync(plan, cancellationToken),
            cancellationToken
        );

    private async Task<Readiness> TryRemoveFinalizersAsync(UninstallPlan plan, CancellationToken cancellationToken)
    {
        var resources = await installation.ListResourcesAsync(null, null, cancellationToken);
        var skipped = new List<KubeObject>();
        foreach (var live in resources.Where(TeardownFinalizer.IsSetOn))
        {
            // The user has confirmed the deletion of everything in the namespace, and a finalizer would block it.
            if (ProtectedDeletion.IsPending(live) && live.Key.Namespace != plan.Namespace?.Key.Name)
                skipped.Add(live);
            else
                await installation.Api.RemoveFinalizerAsync(live, MetadataKeys.TeardownFinalizer, cancellationToken);
        }

        foreach (var live in skipped)
            ProtectedDeletion.Warn(console, live);
        var subject = skipped.Count == 0 ? "no resource" : "no other resource";
        return Readiness.Ready($"{subject} has the finalizer {MetadataKeys.TeardownFinalizer}");
    }

    /// <summary>Checks that no resource was created since the confirmation, because its CRD would delete it.</summary>
    private async Task RequireNoResourcesAsync(CancellationToken cancellationToken)
    {
        if (await installation.ListResourcesAsync(null, null, cancellationToken) is [var live, ..])
            throw new CommandException($"the CRDs were kept, because {live.Key} exists; delete it, and try again");
    }

    /// <param name="name">The word for the objects in messages.</param>
    /// <param name="objects">Objects of one type.</param>
    private Task DeleteAndWaitAsync(
        string name,
        IReadOnlyList<KubeObject> objects,
        CancellationToken cancellationToken
    ) =>
        waiter.WaitAsync(
            $"the deletion of the {name}",
            () => TryDeleteAsync(name, objects, cancellationToken),
            cancellationToken
        );

    private async Task<Readiness> TryStartDeletionAsync(
        string name,
        IReadOnlyList<KubeObject> objects,
        CancellationToken cancellationToken
    )
    {
        var remaining = await ListRemainingAsync(objects, cancellationToken);
        return await RequestDeletionAsync(remaining, cancellationToken)
            ?? Readiness.Ready($"the deletion of the {name} has started");
    }

    private async Task<Readiness> TryDeleteAsync(
        string name,
        IReadOnlyList<KubeObject> objects,
        CancellationToken cancellationToken
    )
    {
        var remaining = await ListRemainingAsync(objects, cancellationToken);
        if (remaining.Count == 0)
            return Readiness.Ready($"the deletion of the {name} is complete");

        var first = remaining[0].Key;
        var scope = first.Namespace.Length == 0 ? "" : $" -n {first.Namespace}";
        return await RequestDeletionAsync(remaining, cancellationToken)
            ?? Readiness.Pending(
                $"{ObjectWriter.NameOf(first)} still exists",
                $"run 'kubectl describe {first.Type} {first.Name}{scope}'"
            );
    }

    private async Task<List<KubeObject>> ListRemainingAsync(
        IReadOnlyList<KubeObject> objects,
        CancellationToken cancellationToken
    )
    {
        var uids = objects.Select(live => live.Uid).ToHashSet(StringComparer.Ordinal);
        var all = await installation.ListAsync(objects[0].Key.Type, null, null, cancellationToken);
        return [.. all.Where(live => uids.Contains(live.Uid))];
    }

    /// <returns>The first denial, or null if every object is now terminating or deleted.</returns>
    private async Task<Readiness?> RequestDeletionAsync(List<KubeObject> objects, CancellationToken cancellationToken)
    {
        Readiness? denial = null;
        foreach (var live in objects.Where(live => !live.IsTerminating))
        {
            try
            {
                await _writer.DeleteAsync(live, cancellationToken);
            }
            catch (KubernetesApiException failure) when (failure.IsRejection)
            {
                // The webhook denies the deletion of a referenced resource until it has seen the earlier deletions.
                denial ??= Readiness.Failing(failure.Message, "correct that, and run the command again");
            }
        }

        return denial;
    }
}
