using GitOpsKafka.Core.Kinds.Clusters;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class TemplateCases
{
    private const string ViolatesBaseline = "violates the baseline Pod Security Standard; remove it";

    private static readonly FreeFormObject Exporter = FreeFormObject.Parse(
        """{"name":"exporter","image":"example.com/exporter:1.0"}"""
    );

    private static readonly FreeFormObject PluginsVolume = FreeFormObject.Parse(
        """{"name":"plugins","emptyDir":{} }"""
    );

    private static readonly FreeFormObject PluginsMount = FreeFormObject.Parse(
        """{"name":"plugins","mountPath":"/opt/plugins"}"""
    );

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-104",
            Create(With(new PodTemplate { Labels = SingleEntry("gitopskafka.io/role") })),
            "spec.brokers.template.labels[gitopskafka.io/role]: Forbidden: managed by the operator; remove it",
            Create(With(new PodTemplate { Labels = SingleEntry("team") }))
        ),
        Denies(
            "KC-104",
            Create(With(new PodTemplate { Labels = SingleEntry("app.kubernetes.io/name") })),
            "spec.brokers.template.labels[app.kubernetes.io/name]: Forbidden: managed by the operator; remove it",
            Create(With(new PodTemplate { Labels = SingleEntry("app.kubernetes.io/part-of") }))
        ),
        Denies(
            "KC-104",
            Create(With(new PodTemplate { Annotations = SingleEntry("gitopskafka.io/rack") })),
            "spec.brokers.template.annotations[gitopskafka.io/rack]: Forbidden: managed by the operator; remove it",
            Create(With(new PodTemplate { Annotations = SingleEntry("example.com/owner") }))
        ),
        Denies(
            "KC-104",
            Create(With(new PodTemplate { ExtraEnv = [new EnvironmentVariable { Name = "KAFKA_OPTS" }] })),
            "spec.brokers.template.extraEnv[0].name: Forbidden: managed by the operator; remove \"KAFKA_OPTS\"",
            Create(With(new PodTemplate { ExtraEnv = [new EnvironmentVariable { Name = "TZ", Value = "UTC" }] }))
        ),
        Denies(
            "KC-104",
            Create(
                With(
                    new PodTemplate
                    {
                        Sidecars = [FreeFormObject.Parse("""{"name":"kafka","image":"example.com/kafka:1"}""")],
                    }
                )
            ),
            "spec.brokers.template.sidecars[0].name: Forbidden: \"kafka\" is managed by the operator; "
                + "choose another name",
            Create(With(new PodTemplate { Sidecars = [Exporter] }))
        ),
        Denies(
            "KC-104",
            Create(With(new PodTemplate { ExtraVolumes = [FreeFormObject.Parse("""{"name":"data-0"}""")] })),
            "spec.brokers.template.extraVolumes[0].name: Forbidden: \"data-0\" is managed by the operator; "
                + "choose another name",
            Create(With(new PodTemplate { ExtraVolumes = [PluginsVolume] }))
        ),
        Denies(
            "KC-104",
            Create(With(TemplateWithMount("/var/lib"))),
            "spec.brokers.template.extraVolumeMounts[0].mountPath: Forbidden: "
                + "\"/var/lib\" is managed by the operator; mount it elsewhere",
            Create(With(TemplateWithMount("/opt/plugins")))
        ),
        Denies(
            "KC-105",
            Create(With(new PodTemplate { Sidecars = [Exporter, Exporter] })),
            "spec.brokers.template.sidecars[1].name: Duplicate value: \"exporter\"",
            Create(With(new PodTemplate { Sidecars = [Exporter] }))
        ),
        Denies(
            "KC-105",
            Create(With(new PodTemplate { Sidecars = [FreeFormObject.Parse("""{"name":"exporter"}""")] })),
            "spec.brokers.template.sidecars[0].image: Required value",
            Create(With(new PodTemplate { Sidecars = [Exporter] }))
        ),
        Denies(
            "KC-105",
            Create(With(new PodTemplate { ExtraVolumes = [FreeFormObject.Parse("""{"emptyDir":{} }""")] })),
            "spec.brokers.template.extraVolumes[0].name: Required value",
            Create(With(new PodTemplate { ExtraVolumes = [PluginsVolume] }))
        ),
        Denies(
            "KC-105",
            Create(
                With(
                    new PodTemplate
                    {
                        ExtraVolumes = [PluginsVolume],
                        ExtraVolumeMounts = [FreeFormObject.Parse("""{"mountPath":"/opt/plugins"}""")],
                    }
                )
            ),
            "spec.brokers.template.extraVolumeMounts[0].name: Required value",
            Create(With(new PodTemplate { ExtraVolumes = [PluginsVolume], ExtraVolumeMounts = [PluginsMount] }))
        ),
        Denies(
            "KC-105",
            Create(
                With(
                    new PodTemplate { ExtraVolumes = [PluginsVolume], ExtraVolumeMounts = [PluginsMount, PluginsMount] }
                )
            ),
            "spec.brokers.template.extraVolumeMounts[1].mountPath: Duplicate value: \"/opt/plugins\"",
            Create(With(new PodTemplate { ExtraVolumes = [PluginsVolume], ExtraVolumeMounts = [PluginsMount] }))
        ),
        Denies(
            "GEN-101",
            Create(WithSidecarField("securityContext", """{"privileged":true}""")),
            $"spec.brokers.template.sidecars[0].securityContext.privileged: Forbidden: true {ViolatesBaseline}",
            Create(WithSidecarField("securityContext", """{"privileged":false}"""))
        ),
        Denies(
            "GEN-101",
            Create(WithSidecarField("securityContext", """{"capabilities":{"add":["CHOWN","NET_ADMIN"]}}""")),
            "spec.brokers.template.sidecars[0].securityContext.capabilities.add[1]: Forbidden: "
                + $"\"NET_ADMIN\" {ViolatesBaseline}",
            Create(WithSidecarField("securityContext", """{"capabilities":{"add":["CHOWN"],"drop":["ALL"]}}"""))
        ),
        Denies(
            "GEN-101",
            Create(WithSidecarField("securityContext", """{"seccompProfile":{"type":"Unconfined"}}""")),
            "spec.brokers.template.sidecars[0].securityContext.seccompProfile.type: Forbidden: "
                + $"\"Unconfined\" {ViolatesBaseline}",
            Create(WithSidecarField("securityContext", """{"seccompProfile":{"type":"RuntimeDefault"}}"""))
        ),
        Denies(
            "GEN-101",
            Create(WithSidecarField("ports", """[{"containerPort":9404},{"containerPort":9405,"hostPort":9405}]""")),
            $"spec.brokers.template.sidecars[0].ports[1].hostPort: Forbidden: 9405 {ViolatesBaseline}",
            Create(WithSidecarField("ports", """[{"containerPort":9404},{"containerPort":9405,"hostPort":0}]"""))
        ),
        Denies(
            "GEN-101",
            Create(WithSidecarField("livenessProbe", """{"httpGet":{"host":"169.254.169.254","port":80}}""")),
            "spec.brokers.template.sidecars[0].livenessProbe.httpGet.host: Forbidden: "
                + $"\"169.254.169.254\" {ViolatesBaseline}",
            Create(WithSidecarField("livenessProbe", """{"httpGet":{"port":80}}"""))
        ),
        Denies(
            "GEN-101",
            Create(WithAppArmorProfile("unconfined")),
            "spec.brokers.template.annotations[container.apparmor.security.beta.kubernetes.io/kafka]: "
                + $"Forbidden: \"unconfined\" {ViolatesBaseline}",
            Create(WithAppArmorProfile("localhost/kafka"))
        ),
        Denies(
            "GEN-101",
            Create(WithExtraVolume("""{"hostPath":{"path":"/var/log"}}""")),
            "spec.brokers.template.extraVolumes[0].hostPath.path: Forbidden: "
                + "\"/var/log\" is a path on the Kubernetes node; use another type of volume, such as a "
                + "persistentVolumeClaim",
            Create(WithExtraVolume("""{"persistentVolumeClaim":{"claimName":"logs"}}"""))
        ),
    ];

    private static KafkaCluster With(PodTemplate template) =>
        Prod.Brokers(Prod.Spec.Brokers with { Template = template });

    private static PodTemplate TemplateWithMount(string path) =>
        new()
        {
            ExtraVolumes = [PluginsVolume],
            ExtraVolumeMounts = [FreeFormObject.Parse($$"""{"name":"plugins","mountPath":"{{path}}"}""")],
        };

    /// <summary>Returns a cluster with a sidecar that has one additional field.</summary>
    /// <param name="json">The value of the field.</param>
    private static KafkaCluster WithSidecarField(string field, string json) =>
        With(
            new PodTemplate
            {
                Sidecars =
                [
                    FreeFormObject.Parse(
                        $$"""{"name":"exporter","image":"example.com/exporter:1.0","{{field}}":{{json}} }"""
                    ),
                ],
            }
        );

    /// <summary>Returns a cluster with one extra volume.</summary>
    /// <param name="json">The volume without its name.</param>
    private static KafkaCluster WithExtraVolume(string json) =>
        With(new PodTemplate { ExtraVolumes = [FreeFormObject.Parse($$"""{"name":"exporter",{{json[1..]}}""")] });

    private static KafkaCluster WithAppArmorProfile(string profile) =>
        With(
            new PodTemplate
            {
                Annotations = new Dictionary<string, string>
                {
                    ["container.apparmor.security.beta.kubernetes.io/kafka"] = profile,
                },
            }
        );

    private static Dictionary<string, string> SingleEntry(string name) => new() { [name] = "payments" };
}
