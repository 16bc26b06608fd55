using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Tests.Support.Workers;
using Microsoft.Extensions.Time.Testing;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class StaleAcceptanceTests
{
    [Fact]
    public async Task Write_from_an_outdated_copy_keeps_the_record_of_another_worker()
    {
        var time = new FakeTimeProvider();
        var api = new SimulatedKubernetes(
            time,
            new Random(1),
            new() { GarbageCollectionDelay = TimeSpan.FromHours(1) }
        );
        var outdated = await api.ApplyAsync(Topic("orders", 1), new ApplyOptions("kubectl"), default);
        var accepted = new Acceptances(time);
        accepted.Set(outdated, Acceptance.None with { Manifest = "newer" });
        await new StatusWriter(api, time, acceptances: accepted).WriteAcceptanceAsync(outdated, default);
        var other = new StatusWriter(api, time, acceptances: new Acceptances(time));

        await other.WriteAsync(outdated, new { ObservedGeneration = 1 }, default);
        await other.WriteAcceptanceAsync(outdated, default);

        var live = (await api.GetAsync(outdated.Key, default))!;
        Assert.Equal("newer", Acceptance.Of(live).Manifest);
        Assert.Equal(1, live.At("status", "observedGeneration")?.GetInt32());
    }
}
