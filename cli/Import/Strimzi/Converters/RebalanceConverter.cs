using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Converts Cruise Control to <c>spec.rebalance</c>, and each KafkaRebalance to the command that replaces it.
/// </summary>
internal static class RebalanceConverter
{
    private const string GoalsReason =
        "GitOpsKafka has fixed goals, and no Cruise Control; "
        + "see 'gitopskafka docs guides/scaling.md#rebalance-partitions'";

    /// <summary>The goals of Cruise Control that every plan pursues. See decision 0010.</summary>
    private static readonly string[] BuiltInGoals =
    [
        "RackAwareGoal",
        "RackAwareDistributionGoal",
        "DiskCapacityGoal",
        "ReplicaCapacityGoal",
        "ReplicaDistributionGoal",
        "TopicReplicaDistributionGoal",
        "DiskUsageDistributionGoal",
        "LeaderReplicaDistributionGoal",
        "LeaderBytesInDistributionGoal",
    ];

    public static JsonObject? ConvertPolicy(Conversion conversion, StrimziResource kafka)
    {
        var cruiseControl = kafka.Spec["cruiseControl"];

        // Strimzi leaves a new broker empty unless this mode is listed, and a KafkaCluster fills it by default.
        var fillsNewBrokers = cruiseControl["autoRebalance"].Items().Any(entry => entry["mode"].Text == "add-brokers");
        var policy = new JsonObject
        {
            ["onScaleOut"] = fillsNewBrokers ? nameof(ScaleOutRebalance.Auto) : nameof(ScaleOutRebalance.Manual),
        };
        cruiseControl.Drop(GoalsReason);
        cruiseControl["metricsConfig"].Drop("no Cruise Control runs, so it has no metrics");
        var config = cruiseControl["config"];
        foreach (var goals in config.Entries().Where(entry => entry.Name is "goals" or "default.goals" or "hard.goals"))
        {
            // Beside default.goals, the key goals only lists those that a request may select.
            if (AreBuiltIn(goals.Text?.Split(',')) || (goals.Name == "goals" && config["default.goals"].Exists))
                goals.CarryTo(policy);
        }

        var throttle = config["default.replication.throttle"];
        foreach (var entry in cruiseControl["autoRebalance"].Items())
        {
            // A broker is always drained before it is removed.
            if (entry["mode"].Text is "add-brokers" or "remove-brokers")
                entry["mode"].CarryTo(entry["template"]["name"].CarryTo(policy));
            var template = conversion.Find(StrimziKinds.Rebalance, kafka.Namespace, entry["template"]["name"].Text);
            throttle = throttle.Or(template?.Spec["replicationThrottle"] ?? InputField.Absent);
        }

        return cruiseControl.CarryTo(policy.With(("throttleBytesPerSecond", throttle.Copy())));
    }

    /// <summary>A rebalance is an operation and no desired state, so it gets no manifest.</summary>
    public static void ConvertRequest(Conversion conversion, StrimziResource rebalance)
    {
        var spec = rebalance.Spec;
        var brokers = spec["brokers"].Items().Select(id => id.Integer).OfType<int>().ToList();
        var options = spec["mode"].Text switch
        {
            null or "full" => "",
            "add-brokers" => $" --fill {string.Join(',', brokers)}",
            "remove-brokers" => $" --drain {string.Join(',', brokers)}",
            _ => null,
        };
        if (options is null)
        {
            rebalance.Skip(
                "to empty a volume, remove it from spec.*.storage.volumes; "
                    + "see 'gitopskafka docs guides/storage.md#replace-add-or-remove-a-volume'"
            );
            return;
        }

        InputField[] replaced =
        [
            rebalance.Root["apiVersion"],
            rebalance.Root["kind"],
            rebalance.Metadata,
            spec["mode"],
            spec["brokers"],
        ];
        foreach (var field in replaced)
            field.Ignore();
        if (AreBuiltIn(spec["goals"].Items().Select(goal => goal.Text ?? "")))
            spec["goals"].Ignore();
        foreach (var field in spec.Entries().Where(field => !field.IsIgnored))
            field.Drop(GoalsReason);
        if (
            rebalance.ClusterLabel.Text is { } cluster
            && rebalance.Metadata["annotations"]["strimzi.io/rebalance-template"] is { IsTrue: false }
        )
        {
            conversion.Note(
                $"{rebalance} needs no manifest. To repeat it, run: gitopskafka rebalance apply "
                    + $"{conversion.NameOf(cluster)} -n {rebalance.Namespace}{options}"
            );
        }
    }

    private static bool AreBuiltIn(IEnumerable<string>? goals) =>
        goals?.Select(goal => goal.Trim().Split('.')[^1]).All(goal => goal is "" || BuiltInGoals.Contains(goal))
        == true;
}
