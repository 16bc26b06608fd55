using System.Buffers;
using System.Runtime.InteropServices;
using Entries = System.Collections.Immutable.ImmutableDictionary<
    string,
    System.Collections.Immutable.ImmutableList<GitOpsKafka.Core.Objects.ObjectKey>
>;

namespace GitOpsKafka.Core.Planning.Live;

/// <summary>
/// The live resources of one kind, by the key of a <see cref="ResourceIndex"/>. It keeps only their names, and reads
/// the resources of a namespace when that namespace is first used. Immutable and thread-safe.
/// </summary>
internal sealed class LiveTable(ResourceIndex index, ImmutableDictionary<string, Lazy<Entries>> namespaces)
    : ILiveSummary
{
    public static LiveTable Of(ResourceIndex index, IEnumerable<KubeObject> resources) =>
        new(
            index,
            resources
                .GroupBy(NamespaceOf)
                .ToImmutableDictionary(group => group.Key, group => GroupLazily(index, [.. group]))
        );

    public ImmutableList<ObjectKey> Find(string @namespace, string key) => In(@namespace).GetValueOrDefault(key, []);

    public ILiveSummary Replace(KubeObject? before, KubeObject? after)
    {
        if (before is null || after is null || !SpecOf(before).SequenceEqual(SpecOf(after)))
            return Without(before).With(after);

        // A namespace that has not been read would keep the previous version of the resource in memory.
        _ = In(NamespaceOf(after));
        return this;
    }

    private Entries In(string @namespace) => namespaces.GetValueOrDefault(@namespace)?.Value ?? Entries.Empty;

    private LiveTable With(KubeObject? live) => live is null ? this : Update(live, keys => keys.Add(live.Key));

    private LiveTable Without(KubeObject? live) => live is null ? this : Update(live, keys => keys.Remove(live.Key));

    private LiveTable Update(KubeObject live, Func<ImmutableList<ObjectKey>, ImmutableList<ObjectKey>> update)
    {
        if (KeyOf(index, live) is not { } key)
            return this;
        var @namespace = NamespaceOf(live);
        var keys = update(Find(@namespace, key));
        var entries = keys.IsEmpty ? In(@namespace).Remove(key) : In(@namespace).SetItem(key, keys);
        return new LiveTable(
            index,
            entries.IsEmpty ? namespaces.Remove(@namespace) : namespaces.SetItem(@namespace, new Lazy<Entries>(entries))
        );
    }

    private static Lazy<Entries> GroupLazily(ResourceIndex index, KubeObject[] resources) =>
        new(() =>
            resources
                .GroupBy(live => KeyOf(index, live), live => live.Key)
                .Where(group => group.Key is not null)
                .ToImmutableDictionary(group => group.Key!, group => group.ToImmutableList())
        );

    /// <summary>Returns the same as <see cref="ResourceIndex.NamespaceOf"/>, without deserializing the resource.</summary>
    private static string NamespaceOf(KubeObject live) =>
        ResourceKinds.Get(live.Key.Type.Kind).Parent is { } parent
        && live.At("spec", parent.Field)?.Text("namespace") is { } @namespace
            ? @namespace
            : live.Key.Namespace;

    /// <summary>Deserializes only the fields on which a key may depend.</summary>
    /// <returns>Null if the spec is unreadable.</returns>
    private static string? KeyOf(ResourceIndex index, KubeObject live)
    {
        var buffer = new ArrayBufferWriter<byte>();
        buffer.Write("{\"spec\":"u8);
        buffer.Write(SpecOf(live));
        buffer.Write("}"u8);
        var kind = ResourceKinds.Get(live.Key.Type.Kind);
        if (ResourceJson.TryRead(kind, JsonElement.Parse(buffer.WrittenSpan), out _) is not { } resource)
            return null;
        var metadata = new ResourceMetadata { Namespace = live.Key.Namespace, Name = live.Key.Name };
        return index.KeyOf(resource with { Kind = live.Key.Type.Kind, Metadata = metadata });
    }

    private static ReadOnlySpan<byte> SpecOf(KubeObject live) =>
        live.At("spec") is { } spec ? JsonMarshal.GetRawUtf8Value(spec) : "{}"u8;
}
