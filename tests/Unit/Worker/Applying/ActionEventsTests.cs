using System.Net;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>
/// Tests the Kubernetes events that <c>kubectl describe</c> shows for a cluster while a change is applied.
/// </summary>
public sealed class ActionEventsTests
{
    [Fact]
    public void Events_report_object_writes_configuration_changes_and_voter_changes() =>
        Run(async platform =>
        {
            await ApplyAsync(platform, Cluster(3));
            var created = Assert.Single(await EventsAsync(platform));
            Assert.StartsWith("ObjectsWritten create ", created, StringComparison.Ordinal);
            Assert.Contains("; create StatefulSet/streaming/orders-brokers", created, StringComparison.Ordinal);

            await ApplyAsync(platform, Cluster(3, """{"log.retention.ms": 60000}"""));
            Assert.Single(await EventsAsync(platform), kubeEvent =>
                kubeEvent.StartsWith("SettingsTold reconfigure without restart: ", StringComparison.Ordinal)
                && kubeEvent.Contains("log.retention.ms", StringComparison.Ordinal)
            );

            await ApplyAsync(platform, Cluster(5, """{"log.retention.ms": 60000}"""));
            Assert.Equal(
                ["VoteGiven add voter orders-controllers-3", "VoteGiven add voter orders-controllers-4"],
                (await EventsAsync(platform)).Where(kubeEvent => kubeEvent.StartsWith("Vote", StringComparison.Ordinal))
            );

            await ApplyAsync(platform, Cluster(3, """{"log.retention.ms": 60000}"""));
            Assert.Equal(
                2,
                (await EventsAsync(platform)).Count(kubeEvent =>
                    kubeEvent.StartsWith("VoteTaken remove voter ", StringComparison.Ordinal)
                )
            );
        });

    [Fact]
    public void Setting_that_the_request_does_not_list_is_audited_before_the_outcome() =>
        Run(async platform =>
        {
            await ApplyAsync(platform, Cluster(3));
            var auditLog = new MemoryEventPublisher();

            var desired = Cluster(3, """{"log.retention.ms": 60000}""");
            await ShortLivedWorker.ApplyAsync(platform, desired, publisher: auditLog);

            Assert.Contains(auditLog.Lines, line =>
                line.StartsWith("change.progressed", StringComparison.Ordinal)
                && line.Contains("reconfigure without restart: log.retention.ms", StringComparison.Ordinal)
            );
        });

    [Fact]
    public void Event_lists_the_written_objects_even_if_a_later_write_is_rejected() =>
        Run(async platform =>
        {
            var api = new InterceptingKubernetesApi(
                platform.Api,
                write =>
                {
                    if (write == "apply StatefulSet/streaming/orders-brokers")
                        throw new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", "quota exceeded");
                },
                after: null
            );

            OutcomeAssert.Rejected(
                "Forbidden",
                await ShortLivedWorker.ApplyAsync(platform, api, platform.Kafka, Cluster(3))
            );

            var kubeEvent = Assert.Single(await EventsAsync(platform));
            Assert.Contains("create ConfigMap/", kubeEvent, StringComparison.Ordinal);
            Assert.DoesNotContain("StatefulSet/streaming/orders-brokers", kubeEvent, StringComparison.Ordinal);
        });

    private static void Run(Func<SimulatedPlatform, Task> program)
    {
        var platform = new SimulatedPlatform();
        platform.Run(() => program(platform));
    }

    private static async Task ApplyAsync(SimulatedPlatform platform, DesiredResource desired) =>
        Assert.IsType<Outcome.Applied>(await ShortLivedWorker.ApplyAsync(platform, desired));

    private static DesiredResource Cluster(int controllers, string config = "{}") =>
        World.Cluster(brokers: 1, config: config, controllers: controllers);

    private static async Task<IReadOnlyList<string>> EventsAsync(SimulatedPlatform platform) =>
        [
            .. (await platform.Api.ListAsync(ResourceType.Events, "streaming", null, default))
                .Items.OrderBy(kubeEvent => long.Parse(kubeEvent.ResourceVersion))
                .Select(kubeEvent => $"{kubeEvent.At("reason")} {kubeEvent.At("message")}"),
        ];
}
