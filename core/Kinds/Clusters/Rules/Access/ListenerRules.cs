using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>KC-035, KC-036 and KC-038: the validity of each listener, and conflicts between listeners.</summary>
internal static class ListenerRules
{
    private const int MinPort = 9092;

    private const string ReservedForNodes = "is reserved for a listener between nodes; choose another name";
    private const string ReservedForMetrics =
        "is reserved for the metrics port; choose another name, or remove spec.metrics.jmxExporter";
    private const string NeedsUniqueName = "each listener needs its own name";
    private const string NeedsTls = "type \"mtls\" requires tls: true";

    private static readonly string[] ReservedNames = ["controller", "replication"];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
                "KC-035",
                Severity.Deny,
                "Listener names are unique and not reserved",
                "Configuration keys, ports and Services are named after listeners, so their names would collide. "
                    + "The controller and replication listeners and the metrics port use the reserved names.",
                CheckNames
            )
            .InSchema(
                new CelConstraint(
                    "spec.listeners[].name",
                    $"!(self.lowerAscii() in ['{string.Join("', '", ReservedNames)}'])",
                    FieldErrorType.Forbidden,
                    $"\"%s\" {ReservedForNodes}"
                )
                {
                    Value = "self",
                },
                new CelConstraint(
                    "spec.listeners",
                    "!has(self.metrics) || !self.metrics.jmxExporter || !has(self.listeners) || "
                        + "self.listeners.all(listener, listener.name.lowerAscii() != 'metrics')",
                    FieldErrorType.Forbidden,
                    $"\"metrics\" {ReservedForMetrics}"
                )
                {
                    Scope = "spec",
                    MayHaveFailed = "has(self.metrics) && self.metrics.jmxExporter",
                },
                // The type is not Duplicate, because the API server omits the message of that type.
                new CelConstraint(
                    "spec.listeners",
                    "self.all(listener, self.exists_one(other, other.name.lowerAscii() == listener.name.lowerAscii()))",
                    FieldErrorType.Invalid,
                    NeedsUniqueName
                )
            ),
        Rule.State<KafkaCluster>(
            "KC-036",
            Severity.Deny,
            "Listener ports are unique, not reserved, and from 9092 to 65535",
            "A node cannot open a port that is already in use, so it would fail to start.",
            CheckPorts
        ),
        Rule.State<KafkaCluster>(
                "KC-038",
                Severity.Deny,
                "mTLS authentication requires TLS",
                "Without TLS, clients cannot present a certificate, so no client could connect.",
                CheckMtlsHasTls
            )
            .InPolicy(
                new CelConstraint(
                    "spec.listeners",
                    "!has(self.spec.listeners) || self.spec.listeners.all(listener, "
                        + "listener.?tls.orValue(false) || !has(listener.authentication) || listener.authentication.type != 'mtls')",
                    FieldErrorType.Forbidden,
                    NeedsTls
                )
            ),
    ];

    private static IEnumerable<Finding> CheckNames(KafkaCluster cluster, RuleInput input)
    {
        var seen = new HashSet<string?>(StringComparer.OrdinalIgnoreCase);
        foreach (var entry in ListenersOf(cluster))
        {
            var name = entry.Listener.Name;
            if (ReservedNames.Contains(name, StringComparer.OrdinalIgnoreCase))
                yield return Finding.Forbidden(entry.Path.Field("name"), $"\"{name}\" {ReservedForNodes}");
            if (HasMetrics(cluster) && string.Equals(name, "metrics", StringComparison.OrdinalIgnoreCase))
                yield return Finding.Forbidden(entry.Path.Field("name"), $"\"{name}\" {ReservedForMetrics}");
            if (!seen.Add(name))
                yield return Finding.Duplicate(entry.Path.Field("name"), Print.Value(name ?? ""), NeedsUniqueName);
        }
    }

    private static IEnumerable<Finding> CheckPorts(KafkaCluster cluster, RuleInput input)
    {
        var seen = new HashSet<int>();
        foreach (var entry in ListenersOf(cluster))
        {
            var port = entry.Listener.Port;
            if (port is NodeRoleView.ControllerPort or NodeRoleView.ReplicationPort)
                yield return Finding.Forbidden(
                    entry.Path.Field("port"),
                    $"{port} is reserved for "
                        + $"{(port == NodeRoleView.ControllerPort ? "controllers" : "replication")}; "
                        + $"use {MinPort} or higher"
                );
            else if (port == JmxExporter.Port && HasMetrics(cluster))
                yield return Finding.Forbidden(
                    entry.Path.Field("port"),
                    $"{JmxExporter.Port} is reserved for metrics; use another port, or remove spec.metrics.jmxExporter"
                );
            else if (port is < MinPort or > 65535)
                yield return Finding.Invalid(entry.Path.Field("port"), port, $"must be between {MinPort} and 65535");
            if (!seen.Add(port))
                yield return Finding.Duplicate(entry.Path.Field("port"), Print.Value(port));
        }
    }

    private static bool HasMetrics(KafkaCluster cluster) => JmxExporter.UsesPort(cluster.Spec.Metrics);

    private static IEnumerable<Finding> CheckMtlsHasTls(KafkaCluster cluster, RuleInput input) =>
        from entry in ListenersOf(cluster, listener =>
            listener is { Tls: false, Authentication.Type: ListenerAuthenticationType.Mtls }
        )
        select Finding.Forbidden(entry.Path.Field("authentication"), NeedsTls);

    /// <summary>Returns the non-null listeners with their paths.</summary>
    public static ListenerEntry[] ListenersOf(KafkaCluster cluster) =>
        [
            .. FieldPath
                .Spec.Field("listeners")
                .Items(cluster.Spec.Listeners)
                .Select(entry => new ListenerEntry(entry.Path, entry.Item)),
        ];

    /// <summary>Returns the listeners that match the predicate.</summary>
    public static ListenerEntry[] ListenersOf(KafkaCluster cluster, Func<Listener, bool> predicate) =>
        Array.FindAll(ListenersOf(cluster), entry => predicate(entry.Listener));

    /// <summary>
    /// Pairs the old and new listeners by name. Only the first listener with a duplicate name counts, because KC-035
    /// reports the others.
    /// </summary>
    public static IEnumerable<(Listener Old, ListenerEntry New)> PairByName(KafkaCluster old, KafkaCluster cluster) =>
        from before in ListenersOf(old).DistinctBy(entry => entry.Listener.Name)
        from after in ListenersOf(cluster).DistinctBy(entry => entry.Listener.Name)
        where before.Listener.Name == after.Listener.Name
        select (before.Listener, after);

    /// <summary>Returns the listeners that have options in <c>external</c>.</summary>
    public static ListenerEntry[] WithExternalOptions(KafkaCluster cluster) =>
        ListenersOf(cluster, listener => listener.External is not null);
}
