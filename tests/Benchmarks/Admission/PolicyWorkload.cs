using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Benchmarks.Admission;

/// <summary>The policies of a cluster that ten teams share, and topics that no policy denies.</summary>
internal static class PolicyWorkload
{
    /// <summary>The warning of the last policy. Only the sum of all live topics exceeds its budget.</summary>
    public const string ExpectedWarning = "(policy \\\"forecast\\\") [PO-07]";

    /// <summary>Three partitions with three replicas, each with 768 MiB and a segment of 256 MiB.</summary>
    private const int GibibytesPerTopic = 9;

    private static readonly string[] Teams =
    [
        "orders",
        "payments",
        "search",
        "stock",
        "billing",
        "shipping",
        "ratings",
        "loyalty",
        "fraud",
        "audit",
    ];

    /// <summary>Adds 20 policies to the cluster. Five have a storage budget, and six select topics.</summary>
    /// <param name="topics">The number of live topics.</param>
    public static ApiRequest AddPolicies(string cluster, int topics)
    {
        var policies = $$$"""
            [
              {"name": "owners", "requiredLabels": ["owner", "cost-center"], "link": "https://wiki.example.com/kafka"},
              {"name": "names", "topics": {"namePattern": "[a-z]+\\.[a-z0-9-]+\\.v[0-9]+"}},
              {"name": "length", "topics": {"namePattern": ".{8,100}"}},
              {"name": "partitions", "topics": {"partitions": {"min": 1, "max": 48}}, "message": "Ask us for more."},
              {"name": "replicas", "allowExceptions": false, "topics": {"replicationFactor": {"values": [3]} }},
              {"name": "durability", "topics": {"config": {"min.insync.replicas": {"min": 2},
                "unclean.leader.election.enable": {"values": [false]} } }},
              {"name": "retention", "topics": {"config": {"retention.ms": {"min": "1h", "max": "30d"} } }},
              {"name": "segments", "topics": {"config": {"segment.bytes": {"min": "16Mi", "max": "1Gi"},
                "segment.ms": {"min": "10m", "max": "7d"} } }},
              {"name": "messages", "topics": {"config": {"max.message.bytes": {"max": "8Mi"} } }},
              {"name": "compression", "action": "Warn",
                "topics": {"config": {"compression.type": {"values": ["producer", "lz4", "zstd"]} } }},
              {"name": "cleanup", "topics": {"select": {"exclude": ["*-changelog.*", "*-repartition.*"]},
                "config": {"cleanup.policy": {"values": ["delete", "compact,delete"]} } }},
              {"name": "personal-data", "topics": {"select": {"include": ["payments.*", "loyalty.*", "*.pii-*"]},
                "config": {"retention.ms": {"max": "14d"} } }},
              {"name": "audit", "topics": {"select": {"include": ["audit.*"]}, "partitions": {"values": [1, 3, 6]} }},
              {"name": "users", "users": {"namePattern": "[a-z0-9-]+", "maxQuotas": {"producerByteRate": "10Mi"},
                "forbiddenAcls": [{"type": "topic", "operations": ["Alter", "AlterConfigs"]}] }},
              {"name": "disks", "topics": {"storageBudget": "1Pi"}},
              {"name": "checkout", "topics": {"select": {"include": ["orders.*", "payments.*"]},
                "storageBudget": "1Pi"}},
              {"name": "analytics", "topics": {"select": {"include": ["search.*", "fraud.*"]}, "storageBudget": "1Pi"}},
              {"name": "others", "topics": {"select": {"exclude": ["orders.*", "search.*"]}, "storageBudget": "1Pi"}},
              {"name": "forecast", "action": "Warn", "topics": {"storageBudget": "{{{topics * GibibytesPerTopic}}}Gi"}}
            ]
            """;
        var spec = new JsonObject { ["policies"] = JsonNode.Parse(policies) };
        return ApiRequest.Edit(ResourceKinds.Clusters, cluster, new() { ["spec"] = spec });
    }

    public static ApiRequest CreateTopic(string stem, int number)
    {
        var team = Teams[number % Teams.Length];
        var manifest = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata:
              name: {{team}}.{{stem}}-{{number}}.v1
              namespace: {{Workload.Namespace}}
              labels: {owner: {{team}}, cost-center: retail}
            spec:
              clusterRef: {name: {{AdmissionPlatform.Cluster}} }
              partitions: 3
              replicationFactor: 3
              config: {retention.ms: 604800000, retention.bytes: 805306368, segment.bytes: 268435456}

            """;
        return ApiRequest.Create(Workload.ParseResource("topic.yaml", manifest).Manifest);
    }
}
