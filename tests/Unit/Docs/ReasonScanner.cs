using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>
/// Finds the reasons in the source code. Every string of several CamelCase words counts as a reason unless it is listed
/// in <see cref="NotReasons"/>. A single word counts if it is a named constant or is passed to a type that takes a
/// reason.
/// </summary>
internal static partial class ReasonScanner
{
    private static readonly string[] Projects = ["core", "reconciler", "worker"];

    /// <summary>The reasons that the code builds from parts, by the source text that builds them.</summary>
    private static readonly Dictionary<string, string[]> Composed = new(StringComparer.Ordinal)
    {
        ["\"RefusedBy{"] = ["RefusedByKafka", "RefusedByRegistry"],
        ["}Unreachable\""] = ["KafkaUnreachable", "RegistryUnreachable"],
        ["Kind}NotFound\""] =
        [
            "KafkaBackupNotFound",
            "KafkaClusterNotFound",
            "KafkaUserNotFound",
            "SchemaRegistryNotFound",
        ],
    };

    /// <summary>Kinds, condition types, and terms of Kubernetes and Kafka.</summary>
    private static readonly string[] NotReasons =
    [
        "AclsAndQuotasIncluded",
        "ApplyHealthy",
        "CaughtUp",
        "CertificatesHealthy",
        "ConfigMap",
        "ConfigurationHealthy",
        "ContainerCreating",
        "ContainersReady",
        "CrashLoopBackOff",
        "CreateContainerConfigError",
        "CreateContainerError",
        "CreateTime",
        "CustomResourceDefinition",
        "DescribeConfigs",
        "DirectoryConfigProvider",
        "DiskHealthy",
        "DoesNotExist",
        "DrillHealthy",
        "EnvVarConfigProvider",
        "ErrImageNeverPull",
        "ErrImagePull",
        "ExternalKafkaCluster",
        "ExternalKafkaConnect",
        "ExternalSchemaRegistry",
        "FallbackToLogsOnError",
        "FieldValueInvalid",
        "FileConfigProvider",
        "FileSystemResizePending",
        "GitOpsKafka",
        "GitSource",
        "GroupsIncluded",
        "HealthChecks",
        "HistoryHealthy",
        "IfNotPresent",
        "ImagePullBackOff",
        "ImplementationSpecific",
        "InvalidImageName",
        "InvalidTimestampException",
        "KafkaBackup",
        "KafkaCluster",
        "KafkaConnect",
        "KafkaConnector",
        "KafkaGroup",
        "KafkaMirror",
        "KafkaOperation",
        "KafkaRestore",
        "KafkaTopic",
        "KafkaUser",
        "LoadBalancer",
        "LogAppendTime",
        "LoginModule",
        "MutatingWebhookConfiguration",
        "NetworkPolicy",
        "NodePort",
        "NoExecute",
        "NoSchedule",
        "NotIn",
        "NotReady",
        "ObjectsHealthy",
        "OffsetsSynced",
        "OnDelete",
        "OnRootMismatch",
        "PartitionsHealthy",
        "PersistentVolume",
        "PersistentVolumeClaim",
        "PodDisruptionBudget",
        "PodResizeInProgress",
        "PodResizePending",
        "PodScheduled",
        "PreferNoSchedule",
        "QuorumHealthy",
        "RangeAssignor",
        "ReadWriteOnce",
        "Reconciling",
        "RecoveryPointHealthy",
        "RequestsHealthy",
        "ResolvedRefs",
        "ResourcesHealthy",
        "RestProxy",
        "RetryPending",
        "RollingUpdate",
        "RuntimeDefault",
        "ScheduleAnyway",
        "SchemaRegistry",
        "SecretGenerator",
        "ServiceAccount",
        "SimpleAssignor",
        "SlaHealthy",
        "StatefulSet",
        "StorageClass",
        "UniformAssignor",
        "UsersReadable",
        "ValidatingAdmissionPolicy",
        "ValidatingAdmissionPolicyBinding",
        "ValidatingWebhookConfiguration",
        "ZooKeeper",
    ];

    public static HashSet<string> FindInCode()
    {
        var reasons = new HashSet<string>(StringComparer.Ordinal);
        foreach (var file in Projects.SelectMany(SourceFiles))
        {
            var code = Comments().Replace(File.ReadAllText(file), "");
            foreach (var pattern in new[] { CamelCaseStrings(), NamedConstants(), FirstArguments() })
                reasons.UnionWith(pattern.Matches(code).Select(match => match.Groups["name"].Value));
            foreach (var (text, names) in Composed)
            {
                if (code.Contains(text, StringComparison.Ordinal))
                    reasons.UnionWith(names);
            }
        }

        // The names of these types are published as the reasons of Kubernetes events.
        reasons.UnionWith(CasesOf("CertificateStep"));
        reasons.UnionWith(CasesOf("Outcome").Select(outcome => $"Change{outcome}"));
        reasons.UnionWith(Enum.GetNames<ConnectionFailure>());
        reasons.ExceptWith(NotReasons);
        return reasons;
    }

    private static IEnumerable<string> CasesOf(string hierarchy) =>
        ProductCode.Types.Where(type => type.BaseType?.Name == hierarchy).Select(type => type.Name);

    private static string[] SourceFiles(string project) =>
        Directory.GetFiles(Path.Combine(Checkout.Root, project), "*.cs", SearchOption.AllDirectories);

    [GeneratedRegex("^ *//.*$", RegexOptions.Multiline)]
    private static partial Regex Comments();

    [GeneratedRegex(@"""(?<name>[A-Z][a-z]+([A-Z][a-z]+)+)""", RegexOptions.ExplicitCapture)]
    private static partial Regex CamelCaseStrings();

    [GeneratedRegex(@"const string (?<name>\w+) = nameof\(", RegexOptions.ExplicitCapture)]
    private static partial Regex NamedConstants();

    [GeneratedRegex(
        @"(BlockReason|Requeue|Failed|Health\.\w+)\(\s*(""|nameof\()(?<name>[A-Z]\w+)",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex FirstArguments();
}
