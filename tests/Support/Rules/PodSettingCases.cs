using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Rules.General;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Cases for the pod settings of templates and for drift ignore rules.</summary>
internal static class PodSettingCases
{
    private const string ViolatesBaseline = "violates the baseline Pod Security Standard; remove it";

    private const string IgnorePath = "spec.driftDetection.ignore[0].paths[0]";

    private const string ResourcesPath = "spec.template.spec.containers[name=kafka].resources";

    private const string ZoneConstraint = """{"maxSkew":1,"topologyKey":"zone","whenUnsatisfiable":"DoNotSchedule"}""";

    public static IEnumerable<RuleCase> All { get; } =
    [
        Warns(
            "GEN-130",
            Create(Brokers(new() { Affinity = Json("""{"nodeAfinity":{}}""") })),
            "spec.brokers.template.affinity.nodeAfinity: unknown field of Affinity; did you mean \"nodeAffinity\"?",
            Create(Brokers(new() { Affinity = Json("""{"nodeAffinity":{}}""") }))
        ),
        Warns(
            "GEN-130",
            Create(Proxy(Sidecar(""" "ports":[{"containerport":80}] """))),
            "spec.template.sidecars[0].ports[0].containerport: unknown field of ContainerPort; "
                + "did you mean \"containerPort\"?",
            Create(Proxy(Sidecar(""" "ports":[{"containerPort":80}],"resources":{"limits":{"cpu":1}} """)))
        ),
        Warns(
            "GEN-130",
            Create(Proxy(Sidecar(""" "args":"--verbose" """))),
            "spec.template.sidecars[0].args: must be a list; the API server rejects other values",
            Create(Proxy(Sidecar(""" "args":["--verbose"] """)))
        ),
        Warns(
            "GEN-130",
            Create(Proxy(new() { SecurityContext = Json("""{"privileged":false}""") })),
            "spec.template.securityContext.privileged: unknown field of PodSecurityContext; "
                + "remove it unless your Kubernetes version supports it",
            Create(Proxy(new() { ContainerSecurityContext = Json("""{"privileged":false}""") }))
        ),
        Warns(
            "GEN-130",
            Create(Proxy(ValueFrom("secretKeyRefs"))),
            "spec.template.extraEnv[0].valueFrom.secretKeyRefs: unknown field of EnvVarSource; "
                + "did you mean \"secretKeyRef\"?",
            Create(Proxy(ValueFrom("secretKeyRef")))
        ),
        Denies(
            "GEN-101",
            Create(Proxy(new() { ContainerSecurityContext = Json("""{"privileged":true}""") })),
            $"spec.template.containerSecurityContext.privileged: Forbidden: true {ViolatesBaseline}",
            Create(Proxy(new() { ContainerSecurityContext = Json("""{"runAsUser":2000}""") }))
        ),
        Denies(
            "GEN-101",
            Create(Brokers(Sysctl("kernel.msgmax"))),
            $"spec.brokers.template.securityContext.sysctls[0].name: Forbidden: \"kernel.msgmax\" {ViolatesBaseline}",
            Create(Brokers(Sysctl("net.ipv4.tcp_keepalive_time")))
        ),
        Denies(
            "GEN-131",
            Create(Brokers(new() { ServiceAccountName = "gitopskafka-worker" })),
            "spec.brokers.template.serviceAccountName: Forbidden: \"gitopskafka-worker\" is a service account of "
                + "GitOpsKafka; create a separate one for the pods",
            Create(Brokers(new() { ServiceAccountName = "tiered-storage" }))
        ),
        Denies(
            "GEN-131",
            Create(Proxy(new() { SecurityContext = Json("""{"runAsUser":0}""") })),
            "spec.template.securityContext.runAsUser: Invalid value: 0: "
                + "the pods must not run as root; use another ID or set runAsNonRoot: false",
            Create(Proxy(new() { SecurityContext = Json("""{"runAsUser":0,"runAsNonRoot":false}""") }))
        ),
        Denies(
            "GEN-131",
            Create(Brokers(Spread("""{"maxSkew":1,"topologyKey":"zone"}"""))),
            "spec.brokers.template.topologySpreadConstraints[0].whenUnsatisfiable: Required value",
            Create(Brokers(Spread(ZoneConstraint)))
        ),
        Denies(
            "GEN-131",
            Create(Brokers(Spread(ZoneConstraint, ZoneConstraint))),
            "spec.brokers.template.topologySpreadConstraints[1].topologyKey: Duplicate value: \"zone\"",
            Create(Brokers(Spread(ZoneConstraint)))
        ),
        Denies(
            "GEN-133",
            Create(Brokers(new() { Tolerations = [new() { Effect = "NoSchedule" }] })),
            "spec.brokers.template.tolerations[0].key: Required value: "
                + "set it, or set operator: Exists to tolerate all taints",
            Create(Brokers(new() { Tolerations = [new() { Effect = "NoSchedule", Operator = "Exists" }] }))
        ),
        Denies(
            "GEN-133",
            Create(
                Brokers(
                    new()
                    {
                        Tolerations =
                        [
                            new()
                            {
                                Key = "pool",
                                Operator = "Exists",
                                Value = "kafka",
                            },
                        ],
                    }
                )
            ),
            "spec.brokers.template.tolerations[0].value: Forbidden: operator Exists checks only the key; remove it",
            Create(Brokers(new() { Tolerations = [new() { Key = "pool", Value = "kafka" }] }))
        ),
        Denies(
            "GEN-133",
            Create(Brokers(new() { Tolerations = [new() { Key = "pool", TolerationSeconds = 60 }] })),
            "spec.brokers.template.tolerations[0].tolerationSeconds: Forbidden: requires effect: NoExecute",
            Create(
                Brokers(
                    new()
                    {
                        Tolerations =
                        [
                            new()
                            {
                                Key = "pool",
                                TolerationSeconds = 60,
                                Effect = "NoExecute",
                            },
                        ],
                    }
                )
            )
        ),
        Denies(
            "GEN-133",
            Create(Brokers(new() { Tolerations = [new() { Key = "pool=kafka" }] })),
            $"spec.brokers.template.tolerations[0].key: Invalid value: \"pool=kafka\": {SelectorCheck.KeyHint}",
            Create(Brokers(new() { Tolerations = [new() { Key = "example.com/pool" }] }))
        ),
        Denies(
            "GEN-133",
            Create(Proxy(new() { Labels = Entry("team", "Data Platform") })),
            $"spec.template.labels[team]: Invalid value: \"Data Platform\": {SelectorCheck.ValueHint}",
            Create(Proxy(new() { Labels = Entry("team", "data-platform") }))
        ),
        Denies(
            "GEN-133",
            Create(Proxy(new() { NodeSelector = Entry("pool:", "kafka") })),
            $"spec.template.nodeSelector: Invalid value: \"pool:\": {SelectorCheck.KeyHint}",
            Create(Proxy(new() { NodeSelector = Entry("pool", "kafka") }))
        ),
        Denies(
            "GEN-133",
            Create(Proxy(new() { Annotations = Entry("on call", "ada") })),
            $"spec.template.annotations: Invalid value: \"on call\": {SelectorCheck.KeyHint}",
            Create(Proxy(new() { Annotations = Entry("Example.com/on-call", "Ada Lovelace") }))
        ),
        Denies(
            "GEN-133",
            Create(Proxy(new() { ExtraEnv = [new() { Name = "TZ", ValueFrom = Json("{}") }] })),
            "spec.template.extraEnv[0].valueFrom: Invalid value: must have exactly one source, such as secretKeyRef",
            Create(Proxy(new() { ExtraEnv = [new() { Name = "TZ" }] }))
        ),
        Denies(
            "GEN-133",
            Create(Proxy(new() { ExtraEnv = [ValueFrom("secretKeyRef").ExtraEnv[0] with { Value = "UTC" }] })),
            "spec.template.extraEnv[0].valueFrom: Forbidden: cannot be combined with value; remove either",
            Create(Proxy(new() { ExtraEnv = ValueFrom("secretKeyRef").ExtraEnv }))
        ),
        Denies(
            "GEN-132",
            Create(WithIgnoredPath("/spec/type")),
            $"{IgnorePath}: Invalid value: \"/spec/type\": must be a field path such as {ResourcesPath}",
            Create(WithIgnoredPath("spec.type"))
        ),
        Denies(
            "GEN-132",
            Create(WithIgnoredPath("spec.ports[0].port")),
            $"{IgnorePath}: Invalid value: \"spec.ports[0].port\": "
                + $"must select list entries by key, as in {ResourcesPath}",
            Create(WithIgnoredPath("spec.ports[*].nodePort"))
        ),
        .. ((string[])["spec.replicas", "spec", "data[server.properties]"]).Select(path =>
            Denies(
                "GEN-132",
                Create(WithIgnoredPath(path)),
                $"{IgnorePath}: Invalid value: \"{path}\": cannot be ignored; name a label, an annotation or a field "
                    + "below spec that GitOpsKafka does not need for scaling and restarts",
                Create(WithIgnoredPath("metadata.annotations"))
            )
        ),
        Warns(
            "GEN-132",
            Create(WithIgnoredPath("spec.template.spec.containers[*].image")),
            $"{IgnorePath}: covers the container image, so changes of spec.version and spec.image do not reach the "
                + "pods; an image that an admission policy rewrites needs no ignore rule",
            Create(WithIgnoredPath(ResourcesPath))
        ),
    ];

    private static FreeFormObject Json(string text) => FreeFormObject.Parse(text);

    private static Dictionary<string, string> Entry(string key, string value) => new() { [key] = value };

    private static KafkaCluster Brokers(PodTemplate template) =>
        Prod.Brokers(Prod.Spec.Brokers with { Template = template });

    private static RestProxy Proxy(PodTemplate template) => Partners.With(spec => spec with { Template = template });

    private static PodTemplate Sidecar(string fields) =>
        new() { Sidecars = [Json($$"""{"name":"exporter","image":"example.com/exporter:1.0",{{fields}} }""")] };

    private static PodTemplate ValueFrom(string source) =>
        new()
        {
            ExtraEnv = [new() { Name = "TZ", ValueFrom = Json($$"""{"{{source}}":{"name":"site","key":"zone"} }""") }],
        };

    private static PodTemplate Sysctl(string name) =>
        new() { SecurityContext = Json($$"""{"sysctls":[{"name":"{{name}}","value":"600"}]}""") };

    private static PodTemplate Spread(params string[] constraints) =>
        new() { TopologySpreadConstraints = [.. constraints.Select(Json)] };

    private static KafkaCluster WithIgnoredPath(string path) =>
        Prod with
        {
            Spec = Prod.Spec with { DriftDetection = new() { Ignore = [new() { Paths = [path] }] } },
        };
}
