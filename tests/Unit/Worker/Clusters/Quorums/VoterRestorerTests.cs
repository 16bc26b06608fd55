using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Clusters.Quorums;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Quorums;

public sealed class VoterRestorerTests
{
    [Theory]
    [InlineData(true, new[] { 1000, 1001, 1002 })]
    [InlineData(false, new[] { 1000, 1002 })]
    public void Only_the_assigned_worker_restores_a_lost_voter_without_a_change_request(bool isAssigned, int[] voters)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await ShortLivedWorker.ApplyAsync(platform, World.Cluster()));
            var lost = (await platform.Orders.DescribeQuorumAsync(default)).Voters.Single(voter => voter.Id == 1001);
            await platform.Orders.RemoveVoterAsync("", lost.Id, lost.Directory!, direct: null, default);

            var publisher = new MemoryEventPublisher();
            await using var services = platform
                .WorkerServices()
                .AddSingleton<IEventPublisher>(publisher)
                .AddSingleton<QuorumLoop>()
                .BuildServiceProvider();
            if (!isAssigned)
                services.GetRequiredService<WorkerAssignment>().Update([], 12);
            await using var loops = new BackgroundLoops(
                services.GetRequiredService<WatchCaches>().RunAsync,
                services.RunLoopAsync<QuorumLoop>
            );
            await platform.WaitAsync(5);

            Assert.Equal(voters, (await platform.Orders.DescribeQuorumAsync(default)).Voters.Select(voter => voter.Id));
            Assert.Equal(isAssigned ? ["write.finished add voter 1001: applied"] : [], publisher.Lines.Skip(1));
        });
    }
}
