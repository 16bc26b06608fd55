using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

/// <summary>Tests the waiting, retries and deadlines that the runner provides to any controller.</summary>
public sealed class ChangeRunnerTests
{
    private static readonly StepResult Done = new Outcome.Unchanged();
    private static readonly StepResult.Requeue Waiting = new("InputNotFound", "the input does not exist");

    private readonly SimulatedPlatform _platform = new();
    private readonly List<Health> _reports = [];

    [Fact]
    public void Replan_takes_the_next_step_without_a_delay()
    {
        var (outcome, elapsed) = RunChange(step => step < 5 ? new StepResult.Replan() : Done);

        Assert.IsType<Outcome.Unchanged>(outcome);
        Assert.Equal(TimeSpan.Zero, elapsed);
        Assert.Empty(_reports);
    }

    [Fact]
    public void Wait_without_progress_fails_after_the_dependency_timeout_and_is_left_to_the_reconciler()
    {
        var (outcome, elapsed) = RunChange(_ => Waiting);

        Assert.Equal(new Outcome.Failed(Waiting.Reason, Waiting.Message, IsRetried: true), outcome);
        Assert.InRange(elapsed.TotalSeconds, 120, 125);
        Assert.True(_reports[^1] is Health.Retrying { IsRetryPending: true });
    }

    [Fact]
    public void Progress_renews_the_timeout()
    {
        var (outcome, elapsed) = RunChange(step => step < 400 ? Waiting with { Progress = $"{step / 50}" } : Done);

        Assert.IsType<Outcome.Unchanged>(outcome);
        Assert.True(elapsed > TimeSpan.FromMinutes(4));
    }

    [Fact]
    public void Rollout_fails_after_its_own_deadline()
    {
        var deadline = new RolloutDeadline(TimeSpan.FromSeconds(30));

        var (outcome, elapsed) = RunChange(_ => StepResult.Requeue.ForRollout("the pods", "0 of 2", deadline));

        var message = "no progress for 00:00:30 while waiting for the pods";
        Assert.Equal(new Outcome.Failed("DeadlineExceeded", message, IsRetried: true), outcome);
        Assert.InRange(elapsed.TotalSeconds, 30, 33);
    }

    [Fact]
    public void Unreachable_server_is_reported_and_retried()
    {
        var (outcome, _) = RunChange(step =>
            step < 3 ? throw new ServerApiException(isRejection: false, "refused") : Done
        );

        Assert.IsType<Outcome.Unchanged>(outcome);
        Assert.Equal("KafkaUnreachable", _reports[0].Reason);
    }

    [Fact]
    public void Rejection_fails_the_change_without_a_retry()
    {
        var (outcome, _) = RunChange(step =>
            step == 0 ? throw new ServerApiException(isRejection: true, "invalid") : Done
        );

        Assert.Equal(new Outcome.Failed("RefusedByKafka", "invalid", IsRetried: false), outcome);
        Assert.IsType<Health.Stalled>(Assert.Single(_reports));
    }

    [Fact]
    public void Newer_change_ends_a_wait()
    {
        var (outcome, elapsed) = RunChange(_ => Waiting, new CancellationToken(canceled: true));

        Assert.IsType<Outcome.Superseded>(outcome);
        Assert.Equal(TimeSpan.Zero, elapsed);
    }

    [Fact]
    public void Kind_needs_exactly_one_controller()
    {
        var controller = new ScriptedController(_ => Done, _reports);

        var missing = Assert.Throws<InvalidOperationException>(new KindControllers([controller]).ThrowIfIncomplete);
        var duplicate = Assert.Throws<InvalidOperationException>(() => new KindControllers([controller, controller]));

        Assert.Contains("kind GitSource has no controller", missing.Message, StringComparison.Ordinal);
        Assert.Contains("kind KafkaTopic has two controllers", duplicate.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Worker_has_a_controller_for_every_kind()
    {
        using var worker = _platform.WorkerServices().BuildServiceProvider();

        Assert.Equal(
            ResourceKinds.All.Select(kind => kind.Name).Order(StringComparer.Ordinal),
            worker.GetServices<IKindController>().Select(controller => controller.Kind).Order(StringComparer.Ordinal)
        );
    }

    /// <param name="resultOf">Returns the result of a step by its number, which starts at 0.</param>
    private (Outcome? Outcome, TimeSpan Elapsed) RunChange(
        Func<int, StepResult> resultOf,
        CancellationToken superseded = default
    )
    {
        Outcome? outcome = null;
        var elapsed = TimeSpan.Zero;
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(World.Cluster().Manifest);
            await using var worker = _platform
                .WorkerServices()
                .AddSingleton(new KindControllers([new ScriptedController(resultOf, _reports)]))
                .BuildServiceProvider();
            var startedAt = _platform.Clock.GetTimestamp();
            outcome = await worker.ApplyAsync(ChangeRequests.Of(World.Topic()), World.Topic(), superseded);
            elapsed = _platform.Clock.GetElapsedTime(startedAt);
        });
        return (outcome, elapsed);
    }

    private sealed class ScriptedController(Func<int, StepResult> resultOf, List<Health> reports) : IKindController
    {
        private int _steps;

        public string Kind => World.OrdersTopic.Kind;

        public ResourceKey? ParentOf(DesiredResource desired) => World.OrdersCluster;

        public Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken) =>
            Task.FromResult(resultOf(_steps++));

        public Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken) =>
            Task.FromResult(resultOf(_steps++));

        public Task ReportAsync(Run run, Health health, CancellationToken cancellationToken)
        {
            reports.Add(health);
            return Task.CompletedTask;
        }
    }
}
