using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class FencedUpdateTests
{
    [Fact]
    public void Update_of_a_former_leader_is_not_applied_when_its_denial_ends()
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            await platform.ApplyAsync(World.Cluster().Manifest);
            var live = await platform.ApplyAsync(World.Registry().Manifest);
            var denials = 1;
            platform.Api.UseAdmission(review => DeniedDeleteTests.Respond(review, isAllowed: denials-- <= 0));
            await using var worker = platform.WorkerServices().BuildServiceProvider();
            var scaled = World.Registry(""" "replicas":3 """);
            var request = ChangeRequests.Of(scaled) with { Leader = new LeaderTerm("gitopskafka", "ended", "uid", 1) };

            Assert.IsType<Outcome.Superseded>(await worker.ApplyAsync(request, scaled));

            Assert.Equal(live.Generation, (await platform.Api.GetAsync(live.Key, default))!.Generation);
        });
    }
}
