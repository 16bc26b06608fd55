using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Ui;

/// <summary>Builds the URLs of all views. It escapes every value, so the values may be user input. Pure.</summary>
public static class Links
{
    /// <summary>The prefix that turns the URL of a page into the URL of its JSON.</summary>
    public const string Api = "/api/v1";

    public const string Live = $"{Api}/live";
    public const string Overview = "/";
    public const string Attention = "/attention";
    public const string Operations = "/operations";
    public const string Search = "/search";
    public const string Clusters = "/clusters";
    public const string Topics = "/topics";
    public const string Users = "/users";
    public const string Groups = "/groups";
    public const string Connectors = "/connectors";
    public const string Schemas = "/schemas";
    public const string Backups = "/backups";
    public const string Restores = "/restores";
    public const string Usage = "/usage";
    public const string NewTopic = "/new/topic";
    public const string Access = "/new/access";
    public const string Commits = "/commits";
    public const string Changes = "/changes";
    public const string Audit = "/audit";
    public const string Verification = "/audit/verification";

    /// <summary>Returns the page of a resource: that of its kind if there is one, otherwise the generic page.</summary>
    public static string Resource(ResourceKey key) =>
        key.Kind switch
        {
            "KafkaCluster" or "ExternalKafkaCluster" => Path(Clusters, key.Namespace, key.Name),
            "GitSource" => Path("/sources", key.Namespace, key.Name),
            _ => OwnListOf(key.Kind) is { } list ? Path(list, key.Namespace, key.Name) : GenericResource(key),
        };

    /// <summary>Returns the list of a kind: its own if there is one, otherwise the generic list.</summary>
    public static string List(string kind) => OwnListOf(kind) ?? Path("/resources", kind);

    /// <summary>Returns a list, filtered by the parent of its items.</summary>
    public static string ChildrenOf(string list, ResourceKey parent) =>
        With(list, ("namespace", parent.Namespace), ("parent", parent.Name));

    /// <summary>Returns the page that shows the conditions and the manifest of a resource of any kind.</summary>
    public static string GenericResource(ResourceKey key) => Path("/resources", key.Kind, key.Namespace, key.Name);

    /// <summary>Returns the page of a consumer group. The id is a parameter, because it can be any text.</summary>
    public static string Group(ResourceKey cluster, string group) =>
        With(Path(Groups, cluster.Namespace, cluster.Name), ("group", group));

    /// <summary>Returns the form for access to a topic, on the topic's own cluster.</summary>
    public static string NewAccess(ResourceKey topic, ResourceKey cluster, string name) =>
        With(Access, ("target", DraftRequest.TargetOf(topic.Namespace, cluster)), ("topics", name));

    public static string Commit(string sha) => Path(Commits, sha);

    public static string Change(string id) => Path(Changes, id);

    /// <summary>Returns the list of all changes of a resource.</summary>
    public static string ChangesOf(ResourceKey resource) => With(Changes, ("resource", resource.ToString()));

    public static string Event(string id) => Path("/audit/events", id);

    /// <summary>Returns the audit log, filtered by a resource.</summary>
    public static string AuditOf(ResourceKey resource) => With(Audit, ("resource", resource.ToString()));

    /// <summary>Returns the state of a resource at a past time, or the form for it if an argument is null.</summary>
    public static string PastState(ResourceKey? resource = null, DateTimeOffset? at = null) =>
        With(
            "/audit/state",
            ("resource", resource?.ToString()),
            ("at", at?.UtcDateTime.ToString("O", CultureInfo.InvariantCulture))
        );

    /// <summary>Appends a query string to a path. Parameters without a value are omitted.</summary>
    public static string With(string path, params IEnumerable<(string Name, string? Value)> parameters)
    {
        var pairs = parameters
            .Where(parameter => !string.IsNullOrEmpty(parameter.Value))
            .Select(parameter => $"{Uri.EscapeDataString(parameter.Name)}={Uri.EscapeDataString(parameter.Value!)}");
        var query = string.Join('&', pairs);
        return query.Length == 0 ? path : $"{path}?{query}";
    }

    private static string? OwnListOf(string kind) =>
        kind switch
        {
            "KafkaTopic" => Topics,
            "KafkaUser" => Users,
            "KafkaConnector" => Connectors,
            "Schema" => Schemas,
            "KafkaBackup" => Backups,
            "KafkaRestore" => Restores,
            _ => null,
        };

    private static string Path(string prefix, params IEnumerable<string> segments) =>
        $"{prefix}/{string.Join('/', segments.Select(Uri.EscapeDataString))}";
}
