using k8s.Models;

namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// The security contexts of the rendered pods, which meet the restricted Pod Security Standard. Source:
/// https://kubernetes.io/docs/concepts/security/pod-security-standards/.
/// </summary>
internal static class PodSecurity
{
    /// <summary>The user and group ID of the Apache Kafka image. Other images run with the same ID.</summary>
    private const long KafkaUserId = 1000;

    public static V1PodSecurityContext PodContext() =>
        new()
        {
            RunAsNonRoot = true,
            RunAsUser = KafkaUserId,
            RunAsGroup = KafkaUserId,
            FsGroup = KafkaUserId,
            // Otherwise the kubelet visits every file of a volume at each start, which takes minutes for a volume with
            // many files.
            FsGroupChangePolicy = "OnRootMismatch",
            SeccompProfile = new V1SeccompProfile { Type = "RuntimeDefault" },
        };

    public static V1SecurityContext ContainerContext() =>
        new()
        {
            AllowPrivilegeEscalation = false,
            ReadOnlyRootFilesystem = true,
            Capabilities = new V1Capabilities { Drop = ["ALL"] },
        };
}
