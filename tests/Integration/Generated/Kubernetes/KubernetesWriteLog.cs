namespace GitOpsKafka.Tests.Integration.Generated.Kubernetes;

/// <summary>
/// Derives the writes of the product from the audit log of an API server. The log has the response to every write, so a
/// write had an effect if no earlier response had its resource version. Not thread-safe. Source:
/// https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/.
/// </summary>
/// <param name="kinds">The kinds by plural name. Writes to other resources are ignored.</param>
internal sealed class KubernetesWriteLog(string path, IReadOnlyDictionary<string, string> kinds)
{
    public const string Policy = """
        apiVersion: audit.k8s.io/v1
        kind: Policy
        omitStages: [RequestReceived]
        rules:
          - level: None
            resources:
              - {group: "", resources: [events, endpoints]}
              - {group: apiextensions.k8s.io}
              - {group: coordination.k8s.io}
              - {group: discovery.k8s.io}
          - {level: RequestResponse, verbs: [create, update, patch, delete]}
          - {level: None}

        """;

    private const string ProductUsers = "system:serviceaccount:gitopskafka:";

    private readonly HashSet<string> _uids = [];
    private readonly HashSet<string> _versions = [];
    private readonly List<ServerWrite> _writes = [];
    private long _position;

    /// <summary>The number of writes with an effect by any client, as of the last <see cref="Read"/>.</summary>
    public int Version { get; private set; }

    /// <summary>Returns the successful writes of the product so far, oldest first.</summary>
    public IReadOnlyList<ServerWrite> Read()
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var appended = new byte[file.Length - _position];
        file.Position = _position;
        file.ReadExactly(appended);
        // The text after the last line break is still being written.
        var lines = appended.AsSpan(0, appended.AsSpan().LastIndexOf((byte)'\n') + 1);
        _position += lines.Length;
        foreach (var line in lines.Split((byte)'\n'))
        {
            if (!lines[line].IsEmpty)
                Add(JsonNode.Parse(lines[line])!);
        }

        return _writes;
    }

    private void Add(JsonNode entry)
    {
        var target = entry["objectRef"];
        if (
            target is null
            || !kinds.TryGetValue((string)target["resource"]!, out var kind)
            || (int?)entry["responseStatus"]?["code"] is not (>= 200 and < 300)
            || ((string)entry["requestURI"]!).Contains("dryRun=", StringComparison.Ordinal)
        )
        {
            return;
        }

        var metadata = entry["responseObject"]?["metadata"];
        var (verb, hadEffect) = Classify((string)entry["verb"]!, (string?)target["subresource"], metadata);
        Version += hadEffect ? 1 : 0;
        if (!((string)entry["user"]!["username"]!).StartsWith(ProductUsers, StringComparison.Ordinal))
            return;
        var name = (string?)target["name"] ?? (string?)metadata?["name"];
        _writes.Add(
            new ServerWrite(
                entry["stageTimestamp"].Deserialize<DateTimeOffset>(),
                $"{kind}/{target["namespace"]}/{name}",
                verb,
                $"{entry["verb"]} {target["subresource"]}".TrimEnd(),
                hadEffect
            )
        );
    }

    private (string Verb, bool HadEffect) Classify(string verb, string? subresource, JsonNode? metadata)
    {
        if (verb == "delete" || subresource == "eviction")
            return ("delete", true);
        var uid = (string?)metadata?["uid"];
        var isCreated = uid is not null && _uids.Add(uid);
        var isChanged = _versions.Add($"{uid}/{metadata?["resourceVersion"]}");
        if (isCreated)
            return ("create", true);
        // The write that removes the last finalizer deletes the object, and returns its previous resource version.
        var isReleased = metadata?["deletionTimestamp"] is not null && metadata["finalizers"] is null;
        return (subresource == "status" ? "status" : "update", isChanged || isReleased);
    }
}
