using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.EventClusters;

/// <summary>One entry of a <see cref="RequestQueue"/>. Immutable.</summary>
/// <param name="Key">The key in the ConfigMap. Keys sort in the order of the queue.</param>
/// <param name="Text">The value in the ConfigMap.</param>
public sealed record QueuedRequest(string Key, string Text, PlatformEvent Data)
{
    /// <summary>The W3C Trace Context of the span that published the event; null if it has none.</summary>
    public string? TraceParent { get; init; }

    /// <summary>The entries of one lane are handled in order. Other events do not wait for changes.</summary>
    public (ResourceKey Resource, bool IsChange, bool IsConfirmation) Lane =>
        (Data.About, Data is PlatformEvent.ChangeRequested, Data is PlatformEvent.ChangeConfirmed);
}

/// <summary>
/// The events about the event cluster that a worker has yet to handle, as they are stored in a ConfigMap. The queue
/// replaces the event topic for delivery only: the same events are in the audit log. Immutable.
/// </summary>
public sealed class RequestQueue
{
    /// <summary>The total size of the entries. A ConfigMap holds at most 1 MiB.</summary>
    private const int MaxBytes = 1_010_000;

    private readonly KubeObject _live;

    private RequestQueue(KubeObject live, ImmutableList<QueuedRequest> entries) => (_live, Entries) = (live, entries);

    /// <summary>The entries, oldest first.</summary>
    public ImmutableList<QueuedRequest> Entries { get; }

    /// <summary>Returns whether the event is delivered through the queue instead of the event topic.</summary>
    public static bool Carries(PlatformEvent data, EventCluster cluster) =>
        data
            is PlatformEvent.ChangeRequested
                or PlatformEvent.ChangeBlocked
                or PlatformEvent.ChangeUnblocked
                or PlatformEvent.ChangeConfirmed
        && cluster.Contains(data.About);

    /// <summary>
    /// Reads the queue. It ignores entries that are invalid or concern other resources, so that write access to the
    /// ConfigMap does not grant the permissions of the worker in other namespaces.
    /// </summary>
    public static RequestQueue Read(KubeObject configMap, EventCluster cluster)
    {
        var entries = new List<QueuedRequest>();
        if (configMap.At("data") is { ValueKind: JsonValueKind.Object } data)
        {
            foreach (var entry in data.EnumerateObject())
            {
                var text = entry.Value.ToString();
                if (IsKey(entry.Name) && Decode(entry.Name, text) is { } request && IsAcceptable(request.Data, cluster))
                    entries.Add(request);
            }
        }

        return new RequestQueue(configMap, [.. entries.OrderBy(entry => entry.Key, StringComparer.Ordinal)]);
    }

    /// <summary>Returns the ConfigMap of an empty queue.</summary>
    public static KubeObject RenderEmpty(ObjectKey key) => KubeObject.Of(key.Type, key.NewObject());

    /// <summary>
    /// Appends an event, unless it repeats the last entry of its lane and that entry has not started. If the queue is
    /// full, the oldest entries are dropped. The reconciler requests them again if they are still needed.
    /// </summary>
    public RequestQueue Add(PlatformEvent data, string? traceParent = null)
    {
        var number = Entries.IsEmpty ? 1 : long.Parse(Entries[^1].Key, CultureInfo.InvariantCulture) + 1;
        var key = number.ToString("D12", CultureInfo.InvariantCulture);
        var added = new QueuedRequest(key, Encode(data, traceParent), data) { TraceParent = traceParent };
        // A repetition belongs to another trace, and counts one more request.
        if (
            Entries.FindAll(entry => entry.Lane == added.Lane) is [_, .., var last]
            && last.Text == Encode(WithRequestCountOf(last.Data, data), last.TraceParent)
        )
            return this;
        var entries = Entries.Add(added);
        while (entries.Count > 1 && entries.Sum(entry => Encoding.UTF8.GetByteCount(entry.Text)) > MaxBytes)
            entries = entries.RemoveAt(0);
        return new RequestQueue(_live, entries);
    }

    /// <summary>Removes an entry. An entry that reuses its key for another event is kept.</summary>
    public RequestQueue Remove(QueuedRequest handled) =>
        new(_live, Entries.RemoveAll(entry => entry.Key == handled.Key && entry.Text == handled.Text));

    /// <summary>Returns whether a later entry makes the given one obsolete, so that its handler can end early.</summary>
    public bool IsSuperseded(QueuedRequest request) =>
        Entries.Exists(entry =>
            entry.Lane == request.Lane
            && string.CompareOrdinal(entry.Key, request.Key) > 0
            && Supersedes(entry.Data, request.Data)
        );

    /// <summary>Returns the ConfigMap to apply. The apply fails with a conflict if it changed since it was read.</summary>
    public KubeObject ToConfigMap()
    {
        var json = _live.Key.NewObject();
        json["metadata"]!["resourceVersion"] = _live.ResourceVersion;
        json["metadata"]!["uid"] = _live.Uid;
        if (!Entries.IsEmpty)
            json["data"] = new JsonObject(
                Entries.Select(entry => KeyValuePair.Create(entry.Key, (JsonNode?)entry.Text))
            );
        return KubeObject.Of(_live.Key.Type, json);
    }

    /// <summary>
    /// The sequences of two sources are not comparable, so the later request wins. A manifest from Git must be able to
    /// replace default settings with which the nodes cannot start. A corrected default has the same commit as the
    /// broken one, so only its manifest differs.
    /// </summary>
    private static bool Supersedes(PlatformEvent later, PlatformEvent earlier)
    {
        // The entry of a former leader will be discarded, so it replaces nothing.
        if (LeaderTerm.Of(later)?.Precedes(LeaderTerm.Of(earlier)) == true)
            return false;
        if (later is not PlatformEvent.ChangeRequested newer || earlier is not PlatformEvent.ChangeRequested older)
            return true;
        if (newer.Cause.Commit.Source != older.Cause.Commit.Source)
            return true;
        return newer.Cause.Commit.Sequence == older.Cause.Commit.Sequence
            ? !JsonElement.DeepEquals(newer.Manifest, older.Manifest) || newer.Approval != older.Approval
            : newer.Cause.Commit.Sequence > older.Cause.Commit.Sequence;
    }

    private static PlatformEvent WithRequestCountOf(PlatformEvent earlier, PlatformEvent data) =>
        earlier is PlatformEvent.ChangeRequested queued && data is PlatformEvent.ChangeRequested request
            ? request with
            {
                EarlierRequests = queued.EarlierRequests,
            }
            : data;

    private static bool IsKey(string name) => name.Length == 12 && name.All(char.IsAsciiDigit);

    private static bool IsAcceptable(PlatformEvent data, EventCluster cluster)
    {
        if (!Carries(data, cluster))
            return false;
        if (data is not PlatformEvent.ChangeRequested request)
            return true;
        var key = ResourceKinds.ObjectOf(request.Resource);
        try
        {
            return KubeObject.Of(key.Type, request.Manifest).Key == key;
        }
        catch (FormatException)
        {
            return false;
        }
    }

    private static string Encode(PlatformEvent data, string? traceParent) =>
        JsonSerializer.Serialize(
            new StoredEvent(data.EventType, JsonSerializer.SerializeToElement(data, data.GetType(), EventJson.Options))
            {
                TraceParent = traceParent,
            },
            EventJson.Options
        );

    private static QueuedRequest? Decode(string key, string text)
    {
        try
        {
            var stored = JsonSerializer.Deserialize<StoredEvent>(text, EventJson.Options);
            if (stored is null || !EventTypes.ByName.TryGetValue(stored.Type, out var type))
                return null;
            return stored.Data.Deserialize(type, EventJson.Options) is PlatformEvent data
                ? new QueuedRequest(key, text, data) { TraceParent = stored.TraceParent }
                : null;
        }
        catch (Exception exception) when (EventCodec.IsMalformed(exception))
        {
            return null;
        }
    }

    private sealed record StoredEvent(string Type, JsonElement Data)
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? TraceParent { get; init; }
    }
}
