using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Integration;

/// <summary>The base class for tests on a <see cref="LivePlatform"/>.</summary>
public abstract class LiveTests(LivePlatform platform, ITestOutputHelper output)
{
    protected LivePlatform Platform => platform;

    protected ITestOutputHelper Output => output;

    /// <summary>
    /// Runs the test, or skips it if the servers are not available. If the test fails, prints the end of the
    /// reconciler's and the worker's logs.
    /// </summary>
    protected async Task RunOnPlatformAsync(Func<Task> test)
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        try
        {
            await test();
        }
        catch (Exception exception) when (exception is not SkipException)
        {
            output.WriteLine(Tail(platform.Reconciler.Log));
            output.WriteLine(Tail(platform.Worker.Log));
            throw;
        }
    }

    protected static Dictionary<string, string?> Files(params (string Path, string? Text)[] files) =>
        files.ToDictionary(file => file.Path, file => file.Text);

    protected static ObjectKey KeyOf(string kind, string name) => new(ResourceKinds.Get(kind).Type, "streaming", name);

    protected static ObjectKey KeyOf(ResourceType type, string name) => new(type, "streaming", name);

    protected async Task<KubeObject> GetLiveAsync(ObjectKey key) =>
        await platform.Api.GetAsync(key, default) ?? throw new InvalidOperationException($"{key} is missing");

    /// <summary>
    /// Waits until all objects that were generated for the cluster, except its PVCs, are deleted. The garbage collector
    /// deletes owned objects with a short delay.
    /// </summary>
    protected async Task WaitForGeneratedObjectsDeletedAsync(string cluster)
    {
        foreach (var type in ClusterRenderer.Types.Append(ResourceType.Pods).Append(ResourceType.Secrets))
            await Eventually.TrueAsync(
                async () => (await ListGeneratedNamesAsync(type, cluster)).Count == 0,
                $"the {type} objects of {cluster} to be deleted"
            );
    }

    /// <summary>Returns the sorted names of the objects of the type that were generated for a cluster.</summary>
    protected async Task<IReadOnlyList<string>> ListGeneratedNamesAsync(ResourceType type, string cluster) =>
        [
            .. (await platform.Api.ListAsync(type, "streaming", $"{MetadataKeys.Cluster}={cluster}", default))
                .Items.Select(item => item.Key.Name)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Asserts that <c>kubectl get events</c> shows each of the reasons for the resource.</summary>
    protected async Task AssertEventReasonsAsync(string name, params string[] reasons)
    {
        var events = await platform.Kubectl.GetAsync(
            default,
            "-n",
            "streaming",
            "get",
            "events",
            "--field-selector",
            $"involvedObject.name={name}",
            "-o",
            "custom-columns=R:.reason,T:.type,M:.message"
        );
        output.WriteLine(events);
        Assert.All(reasons, reason => Assert.Contains(reason, events));
    }

    /// <summary>Waits until the resource is Ready for its current generation.</summary>
    protected Task WaitForReadyAsync(string kind, string name) =>
        Eventually.TrueAsync(
            async () => await platform.Api.GetAsync(KeyOf(kind, name), default) is { } live && IsReady(live),
            $"{kind} {name} to be Ready",
            TimeSpan.FromSeconds(90)
        );

    protected static bool IsReady(KubeObject live) =>
        live.At("status", "observedGeneration")?.GetInt64() == live.Generation
        && GetConditionStatus(live, "Ready") is "True"
        && GetConditionStatus(live, "Reconciling") is null or "False";

    /// <summary>Returns the status of a condition, or null if the resource does not have the condition.</summary>
    protected static string? GetConditionStatus(KubeObject live, string type) =>
        live.At("status", "conditions") is { } conditions
            ? conditions
                .EnumerateArray()
                .Where(condition => condition.GetProperty("type").ValueEquals(type))
                .Select(condition => condition.GetProperty("status").GetString())
                .FirstOrDefault()
            : null;

    protected static JsonElement GetSpecField(KubeObject live, params ReadOnlySpan<string> path)
    {
        var value = live.Json.GetProperty("spec");
        foreach (var name in path)
            value = value.GetProperty(name);
        return value;
    }

    private static string Tail(string log) => string.Join('\n', log.Split('\n').TakeLast(80));
}
