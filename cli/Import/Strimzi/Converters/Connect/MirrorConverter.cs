using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;

/// <summary>Converts one entry of a KafkaMirrorMaker2's <c>spec.mirrors</c> to a KafkaMirror.</summary>
internal sealed class MirrorConverter(Conversion conversion, StrimziResource mirrorMaker, InputField mirror)
{
    private InputField SourceConnector => mirror["sourceConnector"];

    private InputField CheckpointConnector => mirror["checkpointConnector"];

    /// <param name="source">The connection settings of the source cluster.</param>
    public void Convert(InputField source, WorkerConverter workers)
    {
        if (!SourceConnector.Exists || source["alias"].Text is not { } alias)
        {
            mirror.Drop("a KafkaMirror needs a source cluster and a sourceConnector");
            return;
        }

        if (ConvertSelection("topics") is not { } topics || ConvertGroups() is not { } groups)
        {
            mirror.Drop("its patterns need more than .* and alternatives; write a KafkaMirror that lists the names");
            return;
        }

        var name = ResourceNames.Assign([$"{mirrorMaker.Name}-{alias}"]).Values.Single();
        var (sourceRef, sourceUserRef) = ConvertSource(source, name);
        var spec = new JsonObject().With(
            ("connectRef", Json.Object(("name", workers.Name))),
            ("sourceRef", sourceRef),
            ("sourceUserRef", sourceUserRef),
            ("sourceAlias", source["alias"].Copy()),
            ("topics", topics),
            ("groups", CheckpointConnector.CarryTo(groups)),
            ("naming", ConvertNaming()),
            ("replicationFactor", ConvertReplicationFactor()),
            ("tasksMax", SourceConnector["tasksMax"].Copy()),
            ("state", ConnectorConverter.ConvertState(SourceConnector)),
            ("config", ConvertConfig())
        );
        CarryFixedSettings(spec);
        workers.Secrets.Mount(MirrorSecret.NameOf(name));
        var manifest = conversion.Add(KafkaMirror.KindName, mirrorMaker.Namespace, name, spec);
        ProtectionConverter.Convert(conversion, manifest, [mirrorMaker]);
    }

    private (JsonObject? ClusterRef, JsonObject? UserRef) ConvertSource(InputField source, string name)
    {
        var client = new ClientConverter(conversion, mirrorMaker.Namespace, source);
        if (client.UsesConvertedCluster)
            return (client.ToClusterRef(), client.ToUserRef());
        if (source["authentication"]["type"].Text == "oauth")
        {
            conversion.AddStep(
                $"The source of KafkaMirror {name} uses OAuth. Add the variable JAVA_TOOL_OPTIONS to spec.template.extraEnv "
                    + "of its KafkaConnect, with the value -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=TOKEN_ENDPOINT."
            );
        }

        var external = Json.Object(("connection", client.ToConnection($"{name}-credentials")), ("mode", "Observe"));
        conversion.Add(ExternalKafkaCluster.KindName, mirrorMaker.Namespace, name, external);
        return (Json.Object(("kind", ExternalKafkaCluster.KindName), ("name", name)), null);
    }

    /// <param name="subject">Either <c>topics</c> or <c>groups</c>.</param>
    /// <returns>Null if the mirror could not select the same names.</returns>
    private JsonObject? ConvertSelection(string subject)
    {
        var config = (subject == "topics" ? SourceConnector : CheckpointConnector)["config"];
        var include = mirror[$"{subject}Pattern"].Or(config[subject]);
        var exclude = mirror[$"{subject}ExcludePattern"]
            .Or(mirror[$"{subject}BlacklistPattern"])
            .Or(config[$"{subject}.exclude"]);
        if (MirrorPatterns.Convert(include.Text ?? ".*") is not { Count: > 0 } included)
            return null;
        if (MirrorPatterns.Convert(exclude.Text ?? "") is not { } excluded)
            return null;
        return Json.Object(("include", ToJson(include, included)), ("exclude", ToJson(exclude, excluded)));
    }

    private static JsonArray? ToJson(InputField expressions, List<string> patterns)
    {
        var json = Json.List(patterns.Select(pattern => (JsonNode)pattern));
        if (!MirrorPatterns.HasUnescapedDot(expressions.Text ?? ""))
            return expressions.CarryTo(json);
        expressions.Drop("it was converted, but each dot without a backslash now matches only a dot");
        return json;
    }

    private JsonObject? ConvertGroups()
    {
        var groups = CheckpointConnector.Exists ? ConvertSelection("groups") : null;
        if (groups is not null || CheckpointConnector["config"][MirrorSettings.GroupSyncSetting].IsTrue)
            return groups;
        var reason = CheckpointConnector.Exists
            ? "a pattern has only the wildcard *"
            : "it had no effect without a checkpointConnector";
        foreach (var field in (string[])["groupsPattern", "groupsExcludePattern", "groupsBlacklistPattern"])
            mirror[field].Drop($"{reason}; to select groups, set spec.groups");
        return Json.Object(("exclude", Json.List("*")));
    }

    private JsonNode? ConvertNaming()
    {
        var policy = SourceConnector["config"]["replication.policy.class"];
        switch (policy.Text?.Split('.')[^1])
        {
            case "IdentityReplicationPolicy":
                return policy.As("Identity");
            case null or "DefaultReplicationPolicy":
                return policy.As("Prefixed");
            default:
                policy.Drop(
                    "a KafkaMirror either keeps the topic names or adds the source alias; it now adds the alias"
                );
                return "Prefixed";
        }
    }

    /// <summary>
    /// The value -1 selects the default of the target cluster, as a KafkaMirror without the field does.
    /// </summary>
    private JsonNode? ConvertReplicationFactor()
    {
        var factor = SourceConnector["config"]["replication.factor"];
        if (!factor.Exists)
        {
            // Writing MirrorMaker's default would also lower the factor of its internal topics, which is 3.
            conversion.Note(
                $"{mirrorMaker} creates topics with 2 replicas by default. A KafkaMirror uses the target's "
                    + "default.replication.factor, so check that value or set spec.replicationFactor."
            );
        }

        return factor.Integer is > 0 and var replicas ? factor.CarryTo<JsonNode>(replicas) : null;
    }

    /// <summary>Adds MirrorMaker's defaults for what is synchronized, which are not those of a KafkaMirror.</summary>
    private JsonObject ConvertConfig()
    {
        var entries = SourceConnector["config"].Entries().Concat(CheckpointConnector["config"].Entries());
        var tunable = entries.Where(IsTunable).DistinctBy(entry => entry.Name);
        var config = Json.Map(tunable, ConfigConverter.ConvertValue) ?? [];
        config[MirrorSettings.TopicSyncSetting] ??= true;
        if (!string.Equals($"{config[MirrorSettings.TopicSyncSetting]}", "false", StringComparison.OrdinalIgnoreCase))
        {
            conversion.Note(
                $"As in {mirrorMaker}, the source's settings overwrite those of the copied topics, even their "
                    + $"retention. To declare KafkaTopics for them, remove {MirrorSettings.TopicSyncSetting}."
            );
        }

        if (CheckpointConnector.Exists)
            config[MirrorSettings.GroupSyncSetting] ??= false;
        if (ReporterConverter.IsKept(conversion, mirrorMaker.Spec["metricsConfig"]))
            ReporterConverter.AddToMirror(config, SourceConnector["config"]);
        return config;
    }

    /// <summary>
    /// Both connectors of a KafkaMirror get its configuration, but MirrorMaker reads a switch from one.
    /// </summary>
    private bool IsTunable(InputField entry) =>
        entry.Name switch
        {
            MirrorSettings.TopicSyncSetting => entry == SourceConnector["config"][entry.Name],
            MirrorSettings.GroupSyncSetting => entry == CheckpointConnector["config"][entry.Name],
            _ => MirrorSettings.IsTunable(entry.Name)
                && StrimziLibraries.FindMissing(conversion.Options, entry) is null,
        };

    /// <summary>Records the settings whose value is the one that every KafkaMirror has.</summary>
    private void CarryFixedSettings(JsonObject spec)
    {
        mirror["sourceCluster"].CarryTo(spec);
        mirror["targetCluster"].CarryTo(spec);
        mirror["heartbeatConnector"].Drop("a KafkaMirror reports its lag in its status instead of sending heartbeats");
        foreach (var connector in (InputField[])[SourceConnector, CheckpointConnector])
        {
            connector.Drop("a KafkaMirror does not have this setting");
            if (connector["autoRestart"]["enabled"] is { IsTrue: true } autoRestart)
                autoRestart.CarryTo(spec);
            foreach (var entry in connector["config"].Entries().Where(IsFixedSetting))
                entry.CarryTo(spec);
        }

        CheckpointConnector.CarryWhereEqualTo(SourceConnector);
    }

    private bool IsFixedSetting(InputField entry) =>
        (entry.Name, entry.Text) switch
        {
            ("sync.topic.acls.enabled", "false") => true,
            ("offset-syncs.topic.location", "target") => true,
            ("replication.factor", "-1") => true,
            ("offset-syncs.topic.replication.factor" or "checkpoints.topic.replication.factor", var factor) => factor
                == (SourceConnector["config"]["replication.factor"].Text ?? "-1"),
            _ => false,
        };
}
