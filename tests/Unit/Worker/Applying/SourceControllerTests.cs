using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class SourceControllerTests
{
    [Fact]
    public async Task GitSource_from_Git_is_applied_as_written_and_deleted_with_its_manifest()
    {
        var source = World.Manifest(
            "GitSource",
            "payments",
            """ "url":"https://git.example.com/payments.git" """,
            "payments"
        );
        var clock = new FakeTimeProvider(World.Commit.Time);
        var api = new SimulatedKubernetes(clock, new Random(1));
        await using var services = TestWorkerServices.Create(api, new TopicsOnlyKafka(), clock).BuildServiceProvider();
        Task HandleAsync(Change change) =>
            services
                .GetRequiredService<ChangeHandler>()
                .HandleAsync(
                    new(
                        change.Id,
                        "plan-1",
                        change.Operation,
                        source.Key,
                        CauseData.Of(change),
                        [],
                        [],
                        change.Manifest
                    ),
                    1,
                    default,
                    default
                );
        Task<ObservedState> ObserveAsync() =>
            services.GetRequiredService<UncachedObserver>().ObserveResourceAsync(source.Manifest.Key, default);

        await HandleAsync(Planner.PlanOne(source, World.Commit, await ObserveAsync())!);
        var live = (await ObserveAsync()).Find(source.Manifest.Key)!;
        Assert.Equal(
            ("platform", "https://git.example.com/payments.git"),
            (live.Label(MetadataKeys.Source), live.At("spec", "url")?.GetString())
        );
        Assert.Null(Planner.PlanOne(source, World.Commit, await ObserveAsync()));

        await HandleAsync(Planner.PlanDelete(source.Key, World.Commit, await ObserveAsync())!);
        Assert.Null((await ObserveAsync()).Find(source.Manifest.Key));
    }
}
