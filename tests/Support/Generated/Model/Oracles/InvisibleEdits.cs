using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>The fields whose edits have no immediate effect in Kubernetes or Kafka, each with the reason.</summary>
internal static class InvisibleEdits
{
    private static readonly Entry[] Entries =
    [
        new(
            @"\w+",
            "deletionProtection|deletionDelay|allowDeletion|allowDataLoss",
            "It acts when a resource is deleted."
        ),
        new(@"\w+", "exceptions", "It acts in the validation of a commit."),
        new("KafkaCluster|External.*", "policies", "It decides which later changes of other resources are accepted."),
        new("KafkaGroup", "offsetReset", "Each ID is applied once, and rule KG-05 warns about an edit that keeps it.")
        {
            When = (step, edit) =>
                step.Before.Get(ObjectName.Of(edit.Resource)).TextAt("status", "offsetReset", "id")
                == step.Active[edit.Resource].TextAt("spec", "offsetReset", "id"),
        },
        new("KafkaCluster", "isolateInternalPrincipals", "Only a cluster from before 0.3.0 is not isolated."),
        new("KafkaCluster", "profile", "It acts in the validation of a commit."),
        new(
            "KafkaConnect|SchemaRegistry|RestProxy",
            @"authentication\.allowCleartext",
            "It acts in the validation of a commit."
        ),
        new(
            "KafkaCluster",
            @"listeners\[\]\.authentication\.oauth\.allowCleartext",
            "It acts in the validation of a commit."
        ),
        new("Schema", "naming|mode", "It acts in the validation of a commit."),
        new("KafkaCluster|External.*", "tenants", "It decides which resources of other namespaces are accepted."),
        new(
            "External.*",
            "ownership|mode|provider|principal|lockoutCheck",
            "It decides which later writes are allowed."
        ),
        new("External.*", "connection|clusterId", "The worker uses it in its own connections."),
        new("External.*", "undeclaredChanges", "It selects the changes by other clients that are reported."),
        new(
            "KafkaCluster|ExternalKafkaCluster",
            @"monitoring(?!\.canary\.enabled)",
            "The worker measures and exports it."
        ),
        new("KafkaCluster", "rolling|upgrade|rebalance", "It acts in the next restart, upgrade or scaling."),
        new("KafkaCluster", "authorization", "The approval matters only while authorization is being turned on.")
        {
            When = (_, edit) =>
                edit.Path.EndsWith(".permissiveUntilApproved", StringComparison.Ordinal)
                || (edit.Before, edit.After) is ("{}", """{"permissiveUntilApproved":true}"""),
        },
        new("KafkaCluster", @"selfHealing|.*\.growth", "It acts when a node fails or a volume fills up."),
        new("KafkaCluster", @".+\.metadataVolume", "The log is on the volume with the lowest ID by default.")
        {
            When = (_, edit) => (edit.Before ?? "0", edit.After ?? "0") is ("0", "0"),
        },
        new(@"\w+", "driftDetection", "It acts when another client changes a generated object."),
        new("KafkaCluster", @".+\.storage\.reclaimPolicy", "It acts on the volumes of removed nodes."),
        new("KafkaCluster", @"metrics\.jmxExporter\w+", "It configures the exporter, which is disabled.")
        {
            When = (step, edit) => step.Active[edit.Resource].TextAt("spec", "metrics", "jmxExporter") != "true",
        },
        new(
            "GitSource",
            @"(?!suspend)\w+",
            "It selects how a repository is read, and the simulated repository is empty."
        ),
        new("KafkaRestore", @"\w+", "A restore runs once, and has no pod after it has completed.")
        {
            When = (step, edit) =>
                step.Before.Get(ObjectName.Of(edit.Resource)).TextAt("status", "phase") == "Completed",
        },
        new("KafkaBackup|KafkaRestore", @"\w+\.volume", "The access mode only limits the number of shards.")
        {
            When = (_, edit) =>
                $"{edit.Path} {edit.Before} {edit.After}".Contains("accessMode", StringComparison.Ordinal),
        },
        new("RestProxy", "formats", "It acts in the validation of a commit."),
        new("KafkaTopic", "deletionPolicy", "Only Delete adds a finalizer. Retain acts only in a deletion.")
        {
            When = (_, edit) => edit.Before != "\"Delete\"" && edit.After != "\"Delete\"",
        },
        new("KafkaTopic", "partitions|replicationFactor", "A topic keeps the value while the manifest omits it.")
        {
            When = (step, edit) =>
                edit.After is null
                || edit.After
                    == step.Before.Get(ObjectName.Of(edit.Resource)).TextAt("status", edit.Path["spec.".Length..]),
        },
        // StatusClaims checks that the server has each value that is set again.
        new("KafkaTopic|KafkaUser|Schema", "config|quotas|compatibility", "An external server keeps an omitted value.")
        {
            When = (step, edit) =>
                (edit.After is null or "{}" || edit.Before is null or "{}")
                && step.Active.ParentOf(edit.Resource)!.Kind.StartsWith("External", StringComparison.Ordinal),
        },
        new(
            "KafkaUser",
            @"authentication\.(validityDays|renewalDays|rotation\.gracePeriod)",
            "It acts in the next renewal or rotation."
        ),
        new("ExternalKafkaCluster", @"monitoring\.canary\.enabled", "An external cluster keeps the canary's topic.")
        {
            When = (step, _) => step.Before.Objects.Keys.Any(WriteMatching.IsCanaryTopic),
        },
        new(@"\w+", @"\w+", "The manifest spells out or omits a default, so the stored spec stays the same.")
        {
            When = (step, edit) =>
                IsOnlyManifestNew(
                    step.Before.Get(ObjectName.Of(edit.Resource)),
                    step.After.Get(ObjectName.Of(edit.Resource))
                ),
        },
        new(
            "KafkaCluster",
            @"listeners\[\]\.external\.certificateAndKey\.(certificate|key)",
            "The generated Secrets have the same certificate under each of their keys."
        ),
        new(
            "KafkaCluster",
            @"listeners\[\]\.external\.(nodePort|brokerNodePort|brokers\[\]\.nodePort)",
            "A Service keeps its node port."
        )
        {
            When = (_, edit) => edit.After is null,
        },
        new("KafkaUser", @"authentication\.password", "A user keeps its password until it is rotated.")
        {
            When = (_, edit) => edit.After is null,
        },
        new("KafkaUser", @"authentication\.iterations", "The default is 4096, and an external cluster keeps its count.")
        {
            When = (step, edit) =>
                edit is { Before: null or "4096", After: null or "4096" }
                || (
                    edit.After is null
                    && step.Active[edit.Resource].TextAt("spec", "clusterRef", "kind") == "ExternalKafkaCluster"
                ),
        },
        new("KafkaCluster|KafkaConnect", @"(.+\.)?logging", "The level INFO and the format text are the defaults.")
        {
            When = (_, edit) =>
                new[] { edit.Before, edit.After }.All(value =>
                    Regex.Replace(value ?? "", @"INFO|text|level|format|loggers|\W", "") == ""
                ),
        },
        new("KafkaCluster", @"metrics\.reporterPlugin", "Nodes have every plugin on their class path.")
        {
            When = (_, edit) => edit is { Before: not null, After: not null },
        },
        new("KafkaConnector", "offsets", "A request is applied once, and its removal restores nothing."),
        new("KafkaConnector", "autoRestart", "It acts when a task fails."),
        new("KafkaConnector", "preservedConfig", "It keeps the values that Kafka Connect has."),
    ];

    /// <summary>Returns why an edit need not be visible, or null if it must be.</summary>
    public static string? Explain(StepRecord step, FieldEdit edit) =>
        step.Active.IsOnlyObserved(edit.Resource)
            ? "The mode Observe writes nothing."
            : Array.Find(Entries, entry => entry.Matches(step, edit))?.Reason ?? ExplainFields(step, edit);

    /// <summary>The edit of an object is invisible if the edit of each of its fields is.</summary>
    private static string? ExplainFields(StepRecord step, FieldEdit edit)
    {
        if (
            JsonNode.Parse(edit.Before ?? "null") is not JsonObject before
            || JsonNode.Parse(edit.After ?? "null") is not JsonObject after
        )
            return null;
        var reasons = before
            .Concat(after)
            .Select(field => field.Key)
            .Distinct()
            .Where(name => !JsonNode.DeepEquals(before[name], after[name]))
            .Select(name => new FieldEdit(
                edit.Resource,
                $"{edit.Path}.{name}",
                before[name]?.ToJsonString(),
                after[name]?.ToJsonString()
            ))
            .Select(field => Explain(step, field))
            .ToList();
        return reasons.Contains(null) ? null : reasons.FirstOrDefault();
    }

    private static bool IsOnlyManifestNew(JsonElement before, JsonElement after) =>
        before.Exists()
        && after.Exists()
        && JsonElement.DeepEquals(before.Field("spec"), after.Field("spec"))
        && before.TextAt("metadata", "annotations", "gitopskafka.io/desired-hash")
            != after.TextAt("metadata", "annotations", "gitopskafka.io/desired-hash");

    /// <param name="Kinds">A pattern for the kind.</param>
    /// <param name="Fields">A pattern for the path below <c>spec</c>. It includes the fields inside a match.</param>
    private sealed record Entry(string Kinds, string Fields, string Reason)
    {
        private readonly Regex _pattern = new($@"^({Kinds}) spec\.({Fields})($|\.|\[)");

        /// <summary>Narrows the entry to some edits of the field.</summary>
        public Func<StepRecord, FieldEdit, bool> When { get; init; } = (_, _) => true;

        public bool Matches(StepRecord step, FieldEdit edit) =>
            _pattern.IsMatch($"{edit.Resource.Kind} {edit.Path}") && When(step, edit);
    }
}
