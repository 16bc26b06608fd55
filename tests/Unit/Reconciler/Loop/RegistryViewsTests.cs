using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Cli;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class RegistryViewsTests
{
    private readonly KafkaFake _kafka = new()
    {
        Registries = { [World.Registry().Key] = new RegistryView(ImmutableSortedDictionary<string, int>.Empty) },
    };
    private readonly ViewsFixture _cache;

    public RegistryViewsTests() => _cache = new ViewsFixture(_kafka, NullLogger<ServerViews>.Instance);

    [Fact]
    public async Task Registry_is_queried_once_a_pod_is_ready_and_only_for_the_compatibility_levels_that_Schemas_set()
    {
        var (schemas, schemasWithoutLevel) = (
            Snapshot(World.Subject(""" "compatibility":"FULL" """)),
            Snapshot(World.Subject())
        );
        await _cache.RefreshRegistriesAsync(Registries(readyReplicas: 0), schemas);
        Assert.Empty(_cache.Registries(schemas));

        await _cache.RefreshRegistriesAsync(Registries(readyReplicas: 1), schemas);
        await _cache.RefreshRegistriesAsync(Registries(readyReplicas: 1), schemasWithoutLevel);

        Assert.Equal([World.Registry().Key], _cache.Registries(schemasWithoutLevel).Keys);
        Assert.Equal(["orders-value"], _kafka.CompatibilityQueries);
    }

    [Fact]
    public async Task Compatibility_levels_are_queried_in_batches_and_cached_between_refreshes()
    {
        var view = _kafka.Registries[World.Registry().Key];
        var schemas = Enumerable
            .Range(1, 30)
            .Select(number =>
                World
                    .Manifest(
                        "Schema",
                        $"orders-{number}",
                        """ "schemaRegistryRef":{"name":"shop"},"schema":"\"string\"","compatibility":"FULL" """
                    )
                    .Manifest
            )
            .ToImmutableDictionary(schema => schema.Key);

        _kafka.Registries[World.Registry().Key] = view with
        {
            Levels = view.Levels.Add("orders-1", SchemaCompatibility.None),
        };
        await _cache.RefreshRegistriesAsync(Registries(readyReplicas: 1), schemas);
        Assert.InRange(_kafka.CompatibilityQueries.Count, 1, 20);

        _kafka.Registries[World.Registry().Key] = view;
        await _cache.RefreshRegistriesAsync(Registries(readyReplicas: 1), schemas);

        Assert.Equal((30, 30), (_kafka.CompatibilityQueries.Count, _kafka.CompatibilityQueries.Distinct().Count()));
        Assert.Equal(SchemaCompatibility.None, _cache.Registries(schemas)[World.Registry().Key].Levels["orders-1"]);
    }

    [Fact]
    public async Task Change_to_a_Schema_invalidates_the_view()
    {
        var schemas = Snapshot(World.Subject());
        await _cache.RefreshRegistriesAsync(Registries(readyReplicas: 1), schemas);
        Assert.Single(_cache.Registries(schemas));

        Assert.Empty(_cache.Registries(Snapshot(World.Subject())));
    }

    [Fact]
    public async Task Unreachable_registry_has_no_view()
    {
        _kafka.Registries.Clear();

        await _cache.RefreshRegistriesAsync(
            Registries(readyReplicas: 1),
            ImmutableDictionary<ObjectKey, KubeObject>.Empty
        );

        Assert.Empty(_cache.Registries(ImmutableDictionary<ObjectKey, KubeObject>.Empty));
    }

    private static ImmutableDictionary<ObjectKey, KubeObject> Registries(int readyReplicas)
    {
        var registry = new World()
            .Has(World.Registry(), json => json["status"]!["readyReplicas"] = readyReplicas)
            .GetLive(World.Registry().Key);
        return ImmutableDictionary<ObjectKey, KubeObject>.Empty.Add(registry.Key, registry);
    }

    private static ImmutableDictionary<ObjectKey, KubeObject> Snapshot(DesiredResource schema) =>
        ImmutableDictionary<ObjectKey, KubeObject>.Empty.Add(schema.Manifest.Key, schema.Manifest);
}
