using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>
/// A commit removes a cluster and its topics, and the webhook's cache still contains one of the topics.
/// </summary>
public sealed class DeniedDeleteTests
{
    [Fact]
    public void Cluster_is_deleted_once_the_webhook_allows_it() =>
        Run(denials: 2, outcome => Assert.IsType<Outcome.Applied>(outcome));

    [Fact]
    public void Persistently_denied_deletion_is_retried_later() =>
        Run(denials: int.MaxValue, outcome =>
            Assert.Equal(
                ("Invalid", true),
                outcome is Outcome.Failed failed ? (failed.Reason, failed.IsRetried) : default
            )
        );

    [Fact]
    public void Newer_change_supersedes_a_denied_deletion() =>
        Run(denials: 2, outcome => Assert.IsType<Outcome.Superseded>(outcome), isSuperseded: true);

    private static void Run(int denials, Action<Outcome> check, bool isSuperseded = false)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            var live = await platform.ApplyAsync(World.Cluster().Manifest);
            using var superseded = new CancellationTokenSource();
            platform.Api.UseAdmission(review =>
            {
                if (isSuperseded)
                    superseded.Cancel();
                return Respond(review, isAllowed: denials-- <= 0);
            });
            await using var services = platform.WorkerServices().BuildServiceProvider();
            var change = Planner.PlanDelete(
                World.OrdersCluster,
                World.Commit,
                await services.GetRequiredService<UncachedObserver>().ObserveResourceAsync(live.Key, default)
            )!;
            var request = new PlatformEvent.ChangeRequested(
                change.Id,
                "plan-1",
                ChangeOperation.Delete,
                World.OrdersCluster,
                CauseData.Of(change.Cause),
                [],
                [],
                change.Manifest
            );

            check(await services.GetRequiredService<ChangeRunner>().DeleteAsync(request, superseded.Token, default));
        });
    }

    internal static byte[] Respond(ReadOnlyMemory<byte> review, bool isAllowed) =>
        JsonSerializer.SerializeToUtf8Bytes(
            new JsonObject
            {
                ["response"] = new JsonObject
                {
                    ["uid"] = JsonNode.Parse(review.Span)!["request"]!["uid"]!.DeepClone(),
                    ["allowed"] = isAllowed,
                    ["status"] = new JsonObject
                    {
                        ["code"] = 422,
                        ["reason"] = "Invalid",
                        ["message"] = "metadata.name: Forbidden: 1 KafkaTopic still references this cluster [GEN-08]",
                    },
                },
            }
        );
}
