using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Core.Kinds.Backups.Status;

/// <summary>
/// Keeps the last <see cref="BackupObjects"/> of one live resource, so that a poll renders and compares them only
/// after a change. The comparison sees only the objects that are in the cache key, so its result cannot be outdated.
/// Not thread-safe.
/// </summary>
public sealed class BackupObjectsCache
{
    private (string Settings, HashSet<KubeObject> Inputs, BackupObjects Result)? _last;

    /// <param name="identity">The identity of a live resource, whose generation stands for its spec.</param>
    internal BackupObjects Compare(BackupIdentity identity, WorkerImage? image, ObservedState observed)
    {
        var referenced = BackupInputs.ReferencedKeys(identity).Select(ResourceKinds.ObjectOf).ToList();
        var types = BackupRenderer
            .Types.Concat([ResourceType.Pods, ResourceKinds.Registries])
            .Concat(referenced.Select(key => key.Type))
            .Where(observed.Objects.ContainsKey)
            .ToList();
        // A changed object is a new instance. The name of every generated object and pod starts with the same prefix.
        var prefix = identity.Name;
        var inputs = types
            .SelectMany(type => observed.InNamespace(type, identity.Namespace))
            .Where(live =>
                live.Key.Type == ResourceKinds.Registries
                || referenced.Contains(live.Key)
                || live.Key.Name.StartsWith(prefix, StringComparison.Ordinal)
            )
            .ToHashSet();
        var settings = JsonSerializer.Serialize<object?[]>(
            [
                identity.Uid,
                identity.Resource.Metadata.Generation,
                identity.RecordedSource,
                image,
                types.Select(type => type.Kind).ToList(),
            ],
            ResourceJson.Options
        );
        if (_last is { } last && last.Settings == settings && last.Inputs.SetEquals(inputs))
            return last.Result;

        var visible = types.ToImmutableDictionary(
            type => type,
            type => inputs.Where(live => live.Key.Type == type).ToImmutableDictionary(live => live.Key)
        );
        var result = BackupObjects.Of(identity, image, needsPods: true, new ObservedState(visible));
        _last = (settings, inputs, result);
        return result;
    }
}
