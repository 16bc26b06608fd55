using System.Text.RegularExpressions;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// What may distinguish a platform with a history from a fresh installation of the same manifests, each with the
/// reason. The left value of a difference is that of the fresh installation.
/// </summary>
internal static partial class LegitimateDifferences
{
    private const string MirrorKeepsDefaults = "A mirror chooses its topic defaults once, when it is created.";

    private static readonly Entry[] Entries =
    [
        new("topic", @"(replicas|isr)\[.*", "The placement depends on the brokers and topics that existed before."),
        new("topic", ".*", "A mirror creates its topics once, and never deletes them.")
        {
            When = (difference, step) =>
                step.After.Get(difference.Name).Field("isMirrored").Exists()
                && !step.Active.Declaring(difference.Name).Any(),
        },
        new("connector", @"offsets\b.*", "The offsets record what a connector has copied, and outlive it."),
        new(
            "KafkaUser|Secret",
            @"status\.passwordRevision|metadata\.annotations\.gitopskafka\.io/password-revision",
            "It counts the passwords that the user has had."
        ),
        new(@"\w+", @".*gitopskafka\.io/role|status\.selector", "Former combined nodes keep their immutable selector.")
        {
            When = (difference, _) =>
                difference.Left is { } fresh && Regex.Replace(fresh, "broker(?=$|,)", "combined") == difference.Right,
        },
        new(
            "KafkaCluster",
            @"status\.conditions\[CertificatesHealthy\]\.message",
            "The certificates that a later commit has added expire later."
        )
        {
            When = (difference, _) =>
                new[] { difference.Left, difference.Right }.All(text =>
                    text?.StartsWith("the next certificate to expire is ", StringComparison.Ordinal) == true
                ),
        },
        new("KafkaMirror", @"status\.connection\.copiesTopicDefaults", MirrorKeepsDefaults) { When = HadOtherDefaults },
        new("connector", @"config\.(use\.defaults\.from|config\.properties\.exclude)", MirrorKeepsDefaults)
        {
            When = HadOtherDefaults,
        },
        new("connector", @"config\..*", "A preserved value exists only in Kafka Connect, so no commit restores it.")
        {
            When = (difference, step) =>
                step
                    .Active.Declaring(difference.Name)
                    .SelectMany(key => step.Active[key].Items("spec", "preservedConfig"))
                    .Any(preserved => difference.Path == $"config.{preserved}"),
        },
        new("KafkaBackup", @"status\.firstRecoverablePoint\.(commit|hash)", "It names the commit of its time."),
        new("KafkaMirror", @"status\.(conditions\[CaughtUp\]|groups|gap).*", "A mirror cannot copy what is deleted.")
        {
            When = (_, step) =>
                step.History.Any(earlier =>
                    earlier.Before.Objects.Any(topic =>
                        topic.Value.Number("records") > (earlier.After.Get(topic.Key).Number("records") ?? 0)
                    )
                ),
        },
        new("KafkaBackup", @"status\.conditions\[RecoveryPointHealthy\].*", "A suspended backup becomes overdue.")
        {
            When = (difference, step) => step.After.Get(difference.Name).TextAt("spec", "suspend") == "true",
        },
        new("KafkaBackup", @"status\..*", "A backup that is suspended from the start has no checkpoint to report.")
        {
            When = (difference, step) =>
                step.After.Get(difference.Name).TextAt("spec", "suspend") == "true"
                && (difference.Left is null || (difference.Right is null && WasRecreated(difference, step))),
        },
        new("topic", "", "A topic stays in Kafka if an administrator deletes its resource or its namespace.")
        {
            When = (difference, step) =>
                difference.Left is null
                && step.History.Any(earlier =>
                    ResourceSet.Of(earlier.Before).Declaring(difference.Name).Any(earlier.WasDeletedByAdministrator)
                ),
        },
        new("quota", "", "The deletion of an ExternalKafkaCluster leaves the quotas of its spec in Kafka.")
        {
            When = (difference, step) =>
                difference.Left is null
                && step.History.Any(earlier =>
                    earlier.Before.Get(difference.Name).Exists()
                    && earlier
                        .Before.Under("kubernetes/ExternalKafkaCluster/")
                        .Any(cluster =>
                            cluster.Value.Items("spec", "quotas").Count > 0 && !earlier.After.Get(cluster.Key).Exists()
                        )
                ),
        },
        new("ExternalKafkaCluster", @"status\.conditions\[SlaHealthy\].*", "An outage has used the error budget.")
        {
            When = (difference, step) =>
                step.After.Get(difference.Name).Condition("SlaHealthy").TextAt("status") == "False"
                && step.History.Any(earlier => earlier.Incidents.OfType<Incident.ServerAvailability>().Any()),
        },
        new("topic", "", "A topic stays in Kafka if its resource had the deletion policy Retain.")
        {
            When = (difference, step) => difference.Left is null && Leftovers.HadPolicyRetain(difference.Name, step),
        },
        new(
            "group",
            @"(offsets\b.*)?",
            "The positions belong to the applications, which began with the earlier topics."
        )
        {
            When = (difference, step) =>
                difference.Path != "" || !step.After.Get(difference.Name).Field("config").Exists(),
        },
        new(
            "group",
            @"(config\..*)?",
            "An external cluster keeps the configuration of a group that it does not delete."
        )
        {
            When = (difference, step) =>
                IsExternal(difference)
                && !step.Active.Declaring(difference.Name).Any()
                && !Leftovers.WasDueForDeletion(difference.Name, step),
        },
        new("KafkaGroup", @"status\.offsetReset\.previous.*", "It records where the applications were at the time."),
        new("KafkaOperation", ".*", "The operations of the past stay recorded, so that none is repeated.")
        {
            When = (difference, step) => step.After.Get(difference.Name).Exists(),
        },
        new("Secret", "", "The Secret of a removed mirror stays empty while Connect workers need it to start.")
        {
            When = (difference, step) =>
                step.After.Get(difference.Name) is var secret
                && secret.Exists()
                && JsonLeaves.Of(secret.Field("data")).All(leaf => leaf.Value == "{}")
                && step.Active.Keys.Any(key =>
                    key.Kind == "KafkaConnect"
                    && step.Active[key]
                        .Items("spec", "secrets")
                        .Exists(entry => entry.TextAt("name") == secret.TextAt("metadata", "name"))
                ),
        },
        new("KafkaOperation", "", "The placement decides whether an automatic rebalance runs.")
        {
            When = (difference, step) =>
                difference.Right is null
                && ObjectName.Parse(difference.Name) is var record
                && record.Name.StartsWith("rebalance-", StringComparison.Ordinal)
                && step.Active.Keys.Any(key =>
                    key.Namespace == record.Scope
                    && step.Active[key].Field("spec", "rebalance", "automatic").Exists()
                    && step.Active[key].TextAt("metadata", "annotations", "gitopskafka.io/rebalance") is null
                ),
        },
        new("KafkaOperation", "", "A new connector skips its offset request, while one that is only observed keeps it.")
        {
            When = (difference, step) =>
                difference.Right is null
                && ObjectName.Parse(difference.Name).Name.StartsWith("connector-offsets-", StringComparison.Ordinal)
                && ResourceKey.Parse(difference.OnlyLeft.TextAt("spec", "resource")!) is var connector
                && step.Active.IsOnlyObserved(connector),
        },
        new("KafkaOperation", "", "A record is deleted with its namespace.")
        {
            When = (difference, step) =>
                difference.Right is null
                && step.History.Any(earlier =>
                    earlier.Before.Get(difference.Name).Exists()
                    && earlier.Incidents.Contains(
                        new Incident.NamespaceDeleted(ObjectName.Parse(difference.Name).Scope)
                    )
                ),
        },
        new(
            "ConfigMap",
            @"(data\.(expires|written\..*))?",
            "A free lock is named after a UID, and records its last use."
        )
        {
            When = (difference, step) =>
                WorkerRecords.IsBudgetLock(difference.Name)
                && step.After.Get(difference.Name).TextAt("data", "holder") is null or "",
        },
        new(
            "topic|KafkaMirror",
            @"records|status\.position",
            "The applications wrote to the partitions of their time."
        ),
        new(
            "Secret",
            @"metadata\.ownerReferences\[[^\]]+\]\.controller",
            "A successor becomes the second owner of a Secret, and only the first can be its controller."
        )
        {
            When = (difference, step) =>
                step.History.SelectMany(earlier =>
                        earlier.After.Get(difference.Name).Items("metadata", "ownerReferences")
                    )
                    .DistinctBy(owner => owner.TextAt("name"))
                    .Count() > 1,
        },
        new("subject", @"versions\[.*", "A registry keeps every version, and a revert registers no new one."),
        new(
            "Schema",
            @"status\.(id|version|ids\b.*)",
            "A registry numbers versions and IDs in the order of registration."
        ),
        new(
            "SchemaRegistry|ExternalSchemaRegistry",
            @"status\.highestIds\b.*",
            "It copies those IDs, and outlives them."
        ),
        new("ConfigMap", ".*", "Baselines, ledgers and the canary's results record the past.")
        {
            When = (difference, _) =>
                ReportingWrites.IsReport(difference.Name)
                && !difference.Name.EndsWith("/gitopskafka-repository", StringComparison.Ordinal),
        },
        new("topic|KafkaTopic", @"(status\.)?(partitions|replicationFactor)", "A topic keeps what its manifest omits.")
        {
            When = (difference, step) => !IsDeclared(difference, step),
        },
        new("Secret", @"data\..*\.before\.crt", "A node may still serve the certificate that it had before."),
        new("Secret", @"data\.[\w-]+-\d+\.(crt|pem)", "A removed node keeps its certificate until it expires.")
        {
            When = (difference, step) =>
                difference.Left is null
                && !step
                    .After.Get(
                        $"kubernetes/Pod/{ObjectName.Parse(difference.Name).Scope}/{difference.Path.Split('.')[1]}"
                    )
                    .Exists(),
        },
        new("broker", @"config\..*", "A new broker reads from its file what a running broker was given dynamically.")
        {
            When = IsDesiredBrokerValue,
        },
        new("Schema", @"status\.conditions\[\w+\]\.message", "The message has the numbers of the versions.")
        {
            When = (difference, _) =>
                new[] { difference.Left, difference.Right }.All(message =>
                    message?.StartsWith("the schema is version ", StringComparison.Ordinal) == true
                ),
        },
        new("topic|principal|subject|connector", ".*", "An external server keeps what earlier commits have done.")
        {
            When = (difference, step) =>
                IsExternal(difference)
                && !step.Active.Declaring(difference.Name).Any()
                && (
                    WriteMatching.IsCanaryTopic(difference.Name)
                    || step.History.Any(earlier => earlier.Active.Declaring(difference.Name).Any())
                )
                && !Leftovers.WasDueForDeletion(difference.Name, step),
        },
        new(
            "KafkaTopic|KafkaUser|Schema|KafkaConnector",
            @"status\.(conditions\[\w+\]\.(reason|message)|userName|topicId)",
            "In the mode Observe, the status still records that a resource was managed before."
        )
        {
            When = (difference, step) =>
                ObjectName.Parse(difference.Name).Resource is { } key
                && step.Active.IsOnlyObserved(key)
                && step.History.Any(earlier => earlier.Active.Contains(key) && !earlier.Active.IsOnlyObserved(key)),
        },
        new(
            "Service|KafkaCluster|Pod",
            @"spec\.ports\[.*\]\.nodePort|status\.listeners\[.*\]\.bootstrapServers|metadata\.annotations\.gitopskafka\.io/advertised",
            "Kubernetes assigns a node port that no manifest sets, and keeps it afterward."
        )
        {
            When = DiffersInAssignedPort,
        },
        new(
            "Service|KafkaCluster|Pod",
            @"status\.loadBalancer\..*|status\.listeners\[.*\]\.bootstrapServers|metadata\.annotations\.gitopskafka\.io/advertised",
            "Each new load balancer gets the next free address."
        )
        {
            When = (difference, _) =>
                difference is { Left: { } expected, Right: { } actual }
                && LoadBalancerAddress().Replace(expected, "") == LoadBalancerAddress().Replace(actual, ""),
        },
        new("Secret", @"data\.(password|\w+\.properties)", "A user keeps a provided password until it is rotated.")
        {
            When = (difference, step) =>
                difference.Left?.Contains("<volatile>", StringComparison.Ordinal) == true
                && WriteMatching
                    .OwnersInKubernetes(step.After, difference.Name)
                    .Any(user =>
                        step.History.Any(earlier =>
                            earlier.Active[user].Field("spec", "authentication", "password").Exists()
                        )
                    ),
        },
        new("Secret", "", "A credential cannot be generated again, so it stays with its cluster or with its PVCs.")
        {
            When = (difference, step) => difference.Left is null && Leftovers.IsRetainedSecret(difference.Name, step),
        },
        new("PersistentVolumeClaim", "", "A retained PVC is deleted with its namespace.")
        {
            When = (difference, step) =>
                difference.Right is null
                && step.History.Any(earlier =>
                    IsUnmounted(difference.Name, earlier.Previous ?? earlier)
                    && earlier.Incidents.OfType<Incident.NamespaceDeleted>().Any()
                ),
        },
        new("PersistentVolumeClaim", @"metadata\.labels\b.*", "A PVC that has stored a backup stays protected.")
        {
            When = (difference, step) =>
                step
                    .History.SelectMany(earlier => earlier.After.Under("kubernetes/KafkaBackup/"))
                    .Any(backup =>
                        backup.Value.TextAt("spec", "storage", "volume", "claimName")
                        == ObjectName.Parse(difference.Name).Name
                    ),
        },
        new("KafkaCluster", @"status\.automation\b.*", "It records the automatic actions of the past."),
        new(
            "PersistentVolumeClaim",
            @"(spec\.resources\.requests|status\.capacity)\.storage",
            "A retained PVC that is used again cannot shrink."
        )
        {
            When = (difference, step) => step.History.Any(earlier => IsUnmounted(difference.Name, earlier)),
        },
        new("PersistentVolumeClaim", "", "The volumes of removed nodes are retained by default.")
        {
            When = (difference, step) => difference.Left is null && Leftovers.IsRetainedVolume(difference.Name, step),
        },
        new(
            "topic|principal|subject",
            @"config\b.*|quotas\b.*|compatibility",
            "An external server keeps a value that the manifest omits."
        )
        {
            When = (difference, step) => IsExternal(difference) && !IsDeclared(difference, step),
        },
    ];

    /// <summary>Returns why a difference is legitimate, or null if it is a fault.</summary>
    public static string? Explain(SnapshotDifference difference, StepRecord step) =>
        Array.Find(Entries, entry => entry.Matches(difference, step))?.Reason;

    private static bool IsUnmounted(string pvc, StepRecord step) =>
        step.After.Get(pvc).Exists()
        && !step
            .After.Under("kubernetes/Pod/")
            .SelectMany(pod => pod.Value.Items("spec", "volumes"))
            .Any(volume => volume.TextAt("persistentVolumeClaim", "claimName") == ObjectName.Parse(pvc).Name);

    private static bool WasRecreated(SnapshotDifference difference, StepRecord step) =>
        step.History.Any(earlier =>
            earlier.Before.Get(difference.Name).TextAt("metadata", "uid") is { } uid
            && uid != step.After.Get(difference.Name).TextAt("metadata", "uid")
        );

    private static bool HadOtherDefaults(SnapshotDifference _, StepRecord step) =>
        step.Active.Keys.Any(key =>
            key.Kind == "KafkaCluster"
            && step.History.Any(earlier =>
                earlier.Active.Contains(key)
                && earlier.Active[key].TextAt("spec", "config") != step.Active[key].TextAt("spec", "config")
            )
        );

    /// <summary>Returns whether the only dynamic value is that of the manifest, or else Kafka's default.</summary>
    private static bool IsDesiredBrokerValue(SnapshotDifference difference, StepRecord step)
    {
        var server = $"kafka/{ObjectName.Parse(difference.Name).Scope}";
        var cluster = step.Active.Keys.FirstOrDefault(key => step.Active.ServerOf(key) == server);
        var setting = difference.Path["config.".Length..];
        var desired = step.Active[cluster].TextAt("spec", "config", setting)
            ?? DynamicSettings.Of(KafkaVersions.Newest).FirstOrDefault(known => known.Name == setting)?.Default;
        return (difference.Left is null || difference.Right is null)
            && (difference.Left ?? difference.Right) == desired;
    }

    /// <summary>Returns whether only node ports differ, and no manifest contains the expected ones.</summary>
    private static bool DiffersInAssignedPort(SnapshotDifference difference, StepRecord step) =>
        difference is { Left: { } expected, Right: { } actual }
        && NodePort().Replace(expected, "") == NodePort().Replace(actual, "")
        && !NodePort()
            .Matches(expected)
            .Any(port => step.Files.Values.Any(file => file.Contains(port.Value, StringComparison.Ordinal)));

    [GeneratedRegex(@"\b3[0-2]\d{3}\b")]
    private static partial Regex NodePort();

    [GeneratedRegex(@"\b192\.0\.2\.\d+")]
    private static partial Regex LoadBalancerAddress();

    private static bool IsExternal(SnapshotDifference difference) =>
        ObjectName.Parse(difference.Name).Scope.EndsWith(".test", StringComparison.Ordinal);

    /// <summary>Returns whether a manifest that is managed sets the value. Quotas have camelCase names there.</summary>
    private static bool IsDeclared(SnapshotDifference difference, StepRecord step)
    {
        var path = difference
            .Path.Replace("status.", "", StringComparison.Ordinal)
            .Replace("_", "", StringComparison.Ordinal);
        var owners = ObjectName.Parse(difference.Name).Resource is { } resource
            ? [resource]
            : step.Active.Declaring(difference.Name);
        return owners
            .Where(key => !step.Active.IsOnlyObserved(key))
            .SelectMany(key => JsonLeaves.Of(step.Active[key].Field("spec")))
            .Any(leaf => leaf.Value != "{}" && leaf.Key.Equals(path, StringComparison.OrdinalIgnoreCase));
    }

    /// <param name="Sorts">A pattern for <see cref="ObjectName.Sort"/>.</param>
    /// <param name="Paths">A pattern for the path. The empty path stands for the existence of the object.</param>
    private sealed record Entry(string Sorts, string Paths, string Reason)
    {
        private readonly Regex _pattern = new($"^({Sorts}) ({Paths})$");

        /// <summary>Narrows the entry to some differences.</summary>
        public Func<SnapshotDifference, StepRecord, bool> When { get; init; } = (_, _) => true;

        public bool Matches(SnapshotDifference difference, StepRecord step) =>
            _pattern.IsMatch($"{ObjectName.Parse(difference.Name).Sort} {difference.Path}") && When(difference, step);
    }
}
