using GitOpsKafka.Cli.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Records the writes of a process to the simulated API server.</summary>
internal sealed class JournaledKubernetes(SimulatedKubernetes api, WriteJournal journal) : DelegatingKubernetesApi(api)
{
    private readonly SimulatedKubernetes _api = api;

    public override Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) =>
        options.DryRun
            ? _api.ApplyAsync(desired, options, cancellationToken)
            : RecordAsync(Describe(desired, options), desired.Key, () =>
                _api.ApplyAsync(desired, options, cancellationToken)
            );

    public override async Task CreateAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        await base.CreateAsync(desired, cancellationToken);
        journal.Add(ServerObjects.NameOf(desired.Key), "create", $"create {desired.At("reason")}", hadEffect: true);
    }

    protected override Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write) =>
        RecordAsync(operation, key, write);

    /// <summary>A merge patch is described by the annotations that it sets or removes.</summary>
    private static string Describe(KubeObject desired, ApplyOptions options)
    {
        var names = desired.At("metadata", "annotations")?.EnumerateObject().Select(annotation => annotation.Name);
        return options.IsMergePatch ? string.Join(' ', ["patch", .. names ?? []]) : $"apply {options.FieldManager}";
    }

    private async Task<T> RecordAsync<T>(string detail, ObjectKey key, Func<Task<T>> write)
    {
        var before = _api.Store.Find(key);
        var result = await write();
        var after = _api.Store.Find(key);
        var verb = detail switch
        {
            "status" => "status",
            "delete" or "delete-alone" => "delete",
            _ => before is null && after is not null ? "create" : "update",
        };
        journal.Add(ServerObjects.NameOf(key), verb, detail, hadEffect: !ReferenceEquals(before, after));
        return result;
    }
}
