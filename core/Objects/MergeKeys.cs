namespace GitOpsKafka.Core.Objects;

/// <summary>
/// Defines the lists whose entries Kubernetes identifies by key instead of by position (<c>x-kubernetes-list-type:
/// map</c>). Every other list is atomic, which means that it is replaced as a whole. Thread-safe. Source:
/// https://kubernetes.io/docs/reference/using-api/server-side-apply/#merge-strategy, and the listType markers of
/// k8s.io/api.
/// </summary>
public static class MergeKeys
{
    private static readonly ImmutableArray<KeyedList> CommonLists =
    [
        new("ownerReferences", "uid"),
        new("conditions", "type"),
    ];

    private static readonly ImmutableArray<KeyedList> CustomResourceLists =
    [
        .. CommonLists,
        new("volumes", "id"),
        new("listeners", "name"),
        new("brokerPools", "name"),
        new("extraEnv", "name"),
        new("secrets", "name"),
        new("imagePullSecrets", "name"),
        new("plugins", "name"),
        new("pluginImages", "name"),
        new("brokers", "id"),
        new("references", "name"),
        new("exceptions", "rule"),
        new("policies", "name"),
    ];

    private static readonly ImmutableArray<KeyedList> ServiceLists = [.. CommonLists, new("ports", "port", "protocol")];

    private static readonly ImmutableArray<KeyedList> WorkloadLists =
    [
        .. CommonLists,
        new("containers", "name"),
        new("initContainers", "name"),
        new("volumes", "name"),
        new("env", "name"),
        new("ports", "containerPort", "protocol"),
        new("volumeMounts", "mountPath"),
        new("volumeDevices", "devicePath"),
        new("imagePullSecrets", "name"),
        new("topologySpreadConstraints", "topologyKey", "whenUnsatisfiable"),
        new("hostAliases", "ip"),
    ];

    /// <summary>
    /// Returns the merge keys of the list in the named field. The result is empty if the list is atomic.
    /// </summary>
    public static ImmutableArray<MergeKey> Of(ResourceType type, string field) =>
        Of(type, Encoding.UTF8.GetBytes(field));

    internal static ImmutableArray<MergeKey> Of(ResourceType type, ReadOnlySpan<byte> field)
    {
        foreach (var list in ListsOf(type))
        {
            if (field.SequenceEqual(list.Utf8Field))
                return list.Keys;
        }

        return [];
    }

    private static ImmutableArray<KeyedList> ListsOf(ResourceType type) =>
        type.Group == ResourceKinds.Group ? CustomResourceLists
        : type == ResourceType.Services ? ServiceLists
        : type == ResourceType.NetworkPolicies ? CommonLists
        : WorkloadLists;

    private sealed class KeyedList(string field, params string[] keys)
    {
        public byte[] Utf8Field { get; } = Encoding.UTF8.GetBytes(field);

        public ImmutableArray<MergeKey> Keys { get; } = [.. keys.Select(key => new MergeKey(key))];
    }
}

/// <summary>A property that identifies the entries of a list, alone or together with other keys. Immutable.</summary>
/// <param name="Name">The name of the property, such as <c>name</c>.</param>
/// <param name="Parent">
/// The property of the entry that contains the key, or null if the entry contains it directly.
/// </param>
public sealed record MergeKey(string Name, string? Parent = null)
{
    /// <summary>
    /// The value that the API server assumes if an entry omits the key, or null if there is no default.
    /// </summary>
    public string? Default { get; } = Name == "protocol" ? "TCP" : null;

    /// <summary>Returns the value of the key in the entry. Its kind is Undefined if the entry omits the key.</summary>
    public JsonElement ValueIn(JsonElement entry)
    {
        var owner = Parent is null ? entry : Property(entry, Parent);
        return Property(owner, Name);
    }

    /// <summary>Returns whether two entries have the same value for this key.</summary>
    public bool Matches(JsonElement left, JsonElement right) =>
        (ValueIn(left), ValueIn(right)) switch
        {
            ({ ValueKind: JsonValueKind.Undefined }, { ValueKind: JsonValueKind.Undefined }) => Default is not null,
            ({ ValueKind: JsonValueKind.Undefined }, var value) => IsDefault(value),
            (var value, { ValueKind: JsonValueKind.Undefined }) => IsDefault(value),
            var (leftValue, rightValue) => JsonElement.DeepEquals(leftValue, rightValue),
        };

    private bool IsDefault(JsonElement value) =>
        Default is not null && value.ValueKind == JsonValueKind.String && value.ValueEquals(Default);

    private static JsonElement Property(JsonElement owner, string name) =>
        owner.At(name) is { ValueKind: not JsonValueKind.Null } value ? value : default;
}
