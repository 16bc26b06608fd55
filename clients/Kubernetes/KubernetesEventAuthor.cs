namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// Builds the Kubernetes events of one process. Immutable. Source:
/// https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/event-v1/.
/// </summary>
/// <param name="Role">The kind of process, such as <c>worker</c>.</param>
/// <param name="Instance">The name of its pod or host.</param>
public sealed record KubernetesEventAuthor(string Role, string Instance)
{
    /// <summary>The API server's limit for the message of an event.</summary>
    private const int MaxMessageLength = 1024;

    public KubeObject Build(
        KubeObject involvedObject,
        string reason,
        string message,
        bool isWarning,
        DateTimeOffset time
    )
    {
        var now = time.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
        var json = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Event",
            ["metadata"] = new JsonObject
            {
                ["name"] = "",
                ["generateName"] = $"{involvedObject.Key.Name}.",
                ["namespace"] = involvedObject.Key.Namespace,
            },
            ["involvedObject"] = new JsonObject
            {
                ["apiVersion"] = involvedObject.Key.Type.ApiVersion,
                ["kind"] = involvedObject.Key.Type.Kind,
                ["namespace"] = involvedObject.Key.Namespace,
                ["name"] = involvedObject.Key.Name,
                ["uid"] = involvedObject.Uid,
            },
            ["type"] = isWarning ? "Warning" : "Normal",
            ["reason"] = reason,
            ["message"] = message.Length <= MaxMessageLength ? message : message[..(MaxMessageLength - 1)] + "…",
            ["source"] = new JsonObject { ["component"] = $"gitopskafka-{Role}", ["host"] = Instance },
            ["reportingComponent"] = MetadataKeys.Prefix + Role,
            ["reportingInstance"] = Instance,
            ["firstTimestamp"] = now,
            ["lastTimestamp"] = now,
            ["count"] = 1,
        };
        return KubeObject.Of(ResourceType.Events, json);
    }
}
