using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Worker.Runner;
using GitOpsKafka.Worker.Runner.Applying;

namespace GitOpsKafka.Tests.Integration.Applying;

/// <summary>
/// Commits each map, list and object of a spec full, reduced, full and reduced again, as a worker does. Each result
/// must equal what the API server stores for a new resource, and must leave nothing to plan.
/// </summary>
[Collection(BareApiServer.Collection)]
public sealed class ManifestTransitionTests(BareApiServer server, ITestOutputHelper output)
{
    [SkippableFact]
    public async Task Every_map_and_list_can_be_emptied_omitted_and_restored()
    {
        var (_, api) = await server.GetAsync();
        var transitions = ResourceKinds
            .All.Where(kind => Campaign.IsSoak || kind.Name is "KafkaTopic" or "ExternalKafkaConnect")
            .SelectMany(TransitionsOf)
            .ToList();

        var failures = await Transition.FindFailuresAsync(transitions, (transition, index) =>
            CheckAsync(api, transition, $"manifest-{index}")
        );

        output.WriteLine($"{transitions.Count} transitions");
        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    [SkippableFact]
    public async Task Server_side_apply_alone_cannot_empty_the_configuration_of_a_topic()
    {
        var (_, api) = await server.GetAsync();

        var failures = await Transition.FindFailuresAsync(
            [.. TransitionsOf(ResourceKinds.Get("KafkaTopic")).Where(transition => transition.Path is ["config"])],
            (transition, index) => CheckAsync(new PlainApplyKubernetes(api), transition, $"plain-manifest-{index}")
        );

        Assert.Contains(failures, failure => failure.Contains("config emptied", StringComparison.Ordinal));
    }

    private static IEnumerable<Transition> TransitionsOf(ResourceKind kind) =>
        Transition.AllOf(kind, KindSchema.Of(kind).Spec).Where(transition => transition.IsContainer);

    private static async Task CheckAsync(IKubernetesApi api, Transition transition, string name)
    {
        var dryRun = ObjectWriter.Options with { DryRun = true };
        var states = new List<(KubeObject Manifest, string Expected)>();
        foreach (var spec in (JsonNode[])[transition.Full, transition.Reduced])
        {
            var manifest = Transition.ResourceOf(transition.Kind, name, spec);
            states.Add((manifest, $"{(await api.ApplyAsync(manifest, dryRun, default)).At("spec")}"));
        }

        KubeObject? live = null;
        foreach (var (step, (manifest, expected)) in states.Concat(states).Index())
        {
            var desired = DesiredResource.FromManifest(manifest);
            var write = Plan(desired, live);
            Assert.NotNull(write);
            live = await new ObjectWriter(api).ApplyAsync(write, default);

            var actual = $"{live.At("spec")}";
            Assert.True(actual == expected, $"write {step} stored {actual} instead of {expected}");
            var remaining = Plan(desired, live);
            Assert.True(remaining is null, $"write {step} left a difference: {remaining?.Describe()}");
        }
    }

    private static Effect.ApplyObject? Plan(DesiredResource desired, KubeObject? live) =>
        ResourceWrite.Plan(
            desired,
            Commits.RequestOf(desired).Cause.ActiveCommit,
            UncachedObserver.ToObservedState(desired.Manifest.Key, live)
        );
}
