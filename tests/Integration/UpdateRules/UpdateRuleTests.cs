using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Loop;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.UpdateRules;

/// <summary>
/// Compares <c>plan</c> and a pass of the reconciler with what kubectl gets from the real webhook, for every rule that
/// compares the old and the new resource. <see cref="UpdateRuleWorkerTests"/> adds real Git and the worker.
/// </summary>
public sealed class UpdateRuleTests(AdmissionApiServer server, ITestOutputHelper output)
    : IClassFixture<AdmissionApiServer>
{
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Plan_Git_and_kubectl_report_the_same_warnings_and_denials()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        var scenario = new UpdateScenario(server.Kubectl, server.Api);
        await scenario.CreateLiveResourcesAsync();

        var plan = await scenario.PlanAsync();
        var observed = await LiveStateReader.ObserveAsync(server.Api, default);
        var reports = await scenario.EditWithKubectlAsync();

        await Assert.AllAsync(UpdateExample.All, async example =>
        {
            var expected = example.Predictable(reports[example]);
            output.WriteLine($"{example}\n{expected}");
            var (events, status) = await ReconcileAsync(example, observed);
            var published = events.Where(data => data.About == example.Key).Select(RuleReport.OfEvent);

            Assert.Equal($"{expected}", $"{RuleReport.OfPlan(plan, example.Key)}");
            Assert.Equal($"{expected}", $"{Assert.Single(published.OfType<RuleReport>())}");
            Assert.Equal(RuleReport.RuleIdsOf(expected.Denials), RuleIdsIn(status, "denied"));
            Assert.Equal(RuleReport.RuleIdsOf(expected.Warnings), RuleIdsIn(status, "warning"));
        });
    }

    /// <summary>Returns the events and the pending status of a commit that contains only this example.</summary>
    private static async Task<(List<PlatformEvent> Events, string Status)> ReconcileAsync(
        UpdateExample example,
        ObservedState observed
    )
    {
        var time = TimeProvider.System;
        var timeout = TimeSpan.FromMinutes(5);
        var publisher = new ListPublisher();
        var reconciler = new Reconciler.Loop.Reconciler(
            publisher,
            PlanPolicy.Default with
            {
                Prune = false,
            },
            time,
            new RequestLog(time, timeout),
            NullLogger<Reconciler.Loop.Reconciler>.Instance
        );
        var revision = example.ToRevision(UpdateExample.FirstCommit with { Sha = new string('b', 40), Sequence = 1 });
        var plan = await reconciler.PassAsync(revision, observed, default);
        var planned = PlannedRevision.AfterPass(reconciler, revision, plan!, previous: null);
        var statuses = new List<CommitStatus>();
        new CommitStatusTracker(null, statuses.Add).Update(
            revision,
            new ProgressAssessor(time, new FeedbackOptions { ApplyTimeout = timeout }).Assess(planned, observed)
        );
        return (publisher.Events, statuses[0].Description);
    }

    private static string[] RuleIdsIn(string status, string label) =>
        status.Split('(', ';', ')').Select(part => part.Trim().Split(": ")).FirstOrDefault(part => part[0] == label)
            is [_, var ids]
            ? ids.Split(", ")
            : [];

    private sealed class ListPublisher : IEventPublisher
    {
        public List<PlatformEvent> Events { get; } = [];

        public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
        {
            Events.AddRange(events);
            return Task.CompletedTask;
        }
    }
}
