namespace GitOpsKafka.Core.Rules.General;

/// <summary>
/// GEN-101: everything in a pod template that violates the baseline Pod Security Standard. The rule cannot be waived,
/// because exceptions are part of the resource, so the users that it restricts could grant them to themselves. Source:
/// https://kubernetes.io/docs/concepts/security/pod-security-standards/#baseline.
/// </summary>
public static class PodSecurityRules
{
    private const string ViolatesBaseline = "violates the baseline Pod Security Standard; remove it";

    /// <summary>The API server converts these annotations to fields.</summary>
    private const string AppArmorPrefix = "container.apparmor.security.beta.kubernetes.io/";

    private static readonly PodFieldRestriction[] SecurityContextRestrictions =
    [
        .. CommonRestrictions(""),
        new(
            "sysctls.name",
            ViolatesBaseline,
            "kernel.shm_rmid_forced",
            "net.ipv4.ip_local_port_range",
            "net.ipv4.ip_local_reserved_ports",
            "net.ipv4.ip_unprivileged_port_start",
            "net.ipv4.ping_group_range",
            "net.ipv4.tcp_fin_timeout",
            "net.ipv4.tcp_keepalive_intvl",
            "net.ipv4.tcp_keepalive_probes",
            "net.ipv4.tcp_keepalive_time",
            "net.ipv4.tcp_rmem",
            "net.ipv4.tcp_syncookies",
            "net.ipv4.tcp_wmem"
        ),
    ];

    private static readonly PodFieldRestriction[] ContainerRestrictions =
    [
        .. CommonRestrictions("securityContext."),
        new("ports.hostPort", ViolatesBaseline),
        .. from handler in new[]
        {
            "livenessProbe",
            "readinessProbe",
            "startupProbe",
            "lifecycle.postStart",
            "lifecycle.preStop",
        }
        from action in new[] { "httpGet", "tcpSocket" }
        select new PodFieldRestriction($"{handler}.{action}.host", ViolatesBaseline),
    ];

    private static readonly PodFieldRestriction[] VolumeRestrictions =
    [
        new(
            "hostPath.path",
            "is a path on the Kubernetes node; use another type of volume, such as a persistentVolumeClaim"
        ),
    ];

    internal static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "GEN-101",
                Severity.Deny,
                "Pod templates meet the baseline Pod Security Standard",
                "The worker creates the pods, "
                    + "so a user who is not allowed to create pods could otherwise gain access to the Kubernetes node.",
                (resource, _) => Check(resource)
            )
            .For(PodGroup.Kinds),
    ];

    /// <summary>Returns whether every violation of this rule in the resource also exists in the old resource.</summary>
    public static bool HasNoNewViolations(Resource resource, Resource old) => !Check(resource).Except(Check(old)).Any();

    private static IEnumerable<Finding> Check(Resource resource) => PodGroup.CheckTemplates(resource, Check);

    private static IEnumerable<Finding> Check(FieldPath path, PodTemplate template) =>
        [
            .. CheckProfileAnnotations(path.Field("annotations"), template.Annotations),
            .. CheckContext(path.Field("securityContext"), template.SecurityContext),
            .. CheckContext(path.Field("containerSecurityContext"), template.ContainerSecurityContext),
            .. Check(path.Field("sidecars"), template.Sidecars, ContainerRestrictions),
            .. Check(path.Field("extraVolumes"), template.ExtraVolumes, VolumeRestrictions),
        ];

    private static PodFieldRestriction[] CommonRestrictions(string prefix) =>
        [
            new($"{prefix}privileged", ViolatesBaseline),
            new($"{prefix}windowsOptions.hostProcess", ViolatesBaseline),
            new(
                $"{prefix}capabilities.add",
                ViolatesBaseline,
                "AUDIT_WRITE",
                "CHOWN",
                "DAC_OVERRIDE",
                "FOWNER",
                "FSETID",
                "KILL",
                "MKNOD",
                "NET_BIND_SERVICE",
                "SETFCAP",
                "SETGID",
                "SETPCAP",
                "SETUID",
                "SYS_CHROOT"
            ),
            new($"{prefix}procMount", ViolatesBaseline, "Default"),
            new($"{prefix}seccompProfile.type", ViolatesBaseline, "RuntimeDefault", "Localhost"),
            new($"{prefix}appArmorProfile.type", ViolatesBaseline, "RuntimeDefault", "Localhost"),
            new(
                $"{prefix}seLinuxOptions.type",
                ViolatesBaseline,
                "container_t",
                "container_init_t",
                "container_kvm_t",
                "container_engine_t"
            ),
            new($"{prefix}seLinuxOptions.user", ViolatesBaseline),
            new($"{prefix}seLinuxOptions.role", ViolatesBaseline),
        ];

    private static IEnumerable<Finding> CheckContext(FieldPath path, FreeFormObject? context) =>
        context is null
            ? []
            : SecurityContextRestrictions.SelectMany(restriction => restriction.Check(path, context.Json));

    private static IEnumerable<Finding> CheckProfileAnnotations(
        FieldPath path,
        IReadOnlyDictionary<string, string> annotations
    ) =>
        from annotation in annotations
        where
            annotation.Key.StartsWith(AppArmorPrefix, StringComparison.Ordinal)
            && annotation.Value is not (null or "" or "runtime/default")
            && !annotation.Value.StartsWith("localhost/", StringComparison.Ordinal)
        select Finding.Forbidden(path.Key(annotation.Key), $"{Print.Value(annotation.Value)} {ViolatesBaseline}");

    private static IEnumerable<Finding> Check(
        FieldPath path,
        IReadOnlyList<FreeFormObject> items,
        PodFieldRestriction[] restrictions
    ) =>
        Finding.InEach(path, items, (itemPath, item) =>
            restrictions.SelectMany(restriction => restriction.Check(itemPath, item.Json))
        );
}
