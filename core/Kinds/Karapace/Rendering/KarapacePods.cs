using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies.Rendering;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Karapace.Rendering;

/// <summary>
/// Renders the pods of a schema registry or REST proxy. The pods are identical, have stable names with which they reach
/// each other, and meet the restricted Pod Security Standard.
/// </summary>
internal static class KarapacePods
{
    public const string PodNameVariable = "POD_NAME";

    /// <summary>The writable folder of the pods.</summary>
    public const string WorkFolder = "/run/kafka";

    private const string Image = "ghcr.io/aiven-open/karapace:6.2.0";

    /// <summary>
    /// Checks that the registry has loaded all schemas. A registry that served clients earlier would report that the
    /// schemas do not exist. Source: Karapace's /_health endpoint.
    /// </summary>
    private const string SchemasLoadedProbe =
        "import json, ssl, sys, urllib.request as web; health = json.load(web.urlopen(sys.argv[1], "
        + "context=ssl._create_unverified_context(), timeout=5)); sys.exit(not "
        + "health['status']['schema_registry_ready'])";

    public static KubeObject StatefulSet(
        KarapaceIdentity identity,
        KarapaceRelatedResources related,
        ListenerView listener
    ) =>
        identity.StatefulSet(
            identity.Spec.Replicas,
            identity.HeadlessServiceName,
            Pod(identity, related, listener),
            annotations: null,
            identity.Spec.Template
        );

    private static V1PodSpec Pod(KarapaceIdentity identity, KarapaceRelatedResources related, ListenerView listener)
    {
        V1VolumeProjection[] files = [.. KarapaceFiles.Projections(identity, related)];
        return new V1PodSpec
        {
            Affinity = PodRenderer.SpreadOverNodes(identity.Selector),
            Containers = [Container(identity, related, listener, files.Length > 0)],
            Volumes =
            [
                PodParts.EmptyVolume("run"),
                PodParts.EmptyVolume("tmp"),
                .. files.Length == 0 ? Array.Empty<V1Volume>() : [PodParts.ProjectedVolume("certificates", files)],
            ],
        };
    }

    private static V1Container Container(
        KarapaceIdentity identity,
        KarapaceRelatedResources related,
        ListenerView listener,
        bool hasFiles
    ) =>
        new()
        {
            Name = ReservedPodNames.Container,
            Image = identity.Spec.Image ?? Image,
            Command =
            [
                "python3",
                "-c",
                related.HasRotatingUserName ? KarapaceStartScript.TextWithUserName : KarapaceStartScript.Text,
                identity.Resource is SchemaRegistry ? "karapace" : "karapace.kafka_rest_apis",
            ],
            Env =
            [
                PodParts.PodNameVariable(PodNameVariable),
                .. KarapaceEnvironment
                    .Variables(identity, related, listener)
                    .Select(variable => new V1EnvVar
                    {
                        Name = KarapaceEnvironment.Prefix + variable.Name,
                        Value = variable.Value,
                    }),
                .. identity.Spec.Config.OrderBy(setting => setting.Key, StringComparer.Ordinal).Select(Variable),
                .. ProducerAcks.IsDefaulted(identity) ? [ProducerAcks.Variable()] : Array.Empty<V1EnvVar>(),
            ],
            Ports = [PodParts.Port(KarapaceNetworking.PortName, identity.Port)],
            Resources = PodRenderer.Resources(identity.Spec.Resources),
            // Allow 10 minutes, because a registry cannot start while Kafka is unavailable, and killing it would not
            // help.
            StartupProbe = new V1Probe
            {
                Exec = identity.Resource is SchemaRegistry ? SchemasLoadedCheck(identity) : null,
                TcpSocket = identity.Resource is SchemaRegistry ? null : Socket(identity),
                PeriodSeconds = 5,
                TimeoutSeconds = 10,
                FailureThreshold = 120,
            },
            // A pod keeps serving the schemas that it has loaded while Kafka is unavailable.
            ReadinessProbe = new V1Probe { TcpSocket = Socket(identity), PeriodSeconds = 2 },
            LivenessProbe = new V1Probe
            {
                TcpSocket = Socket(identity),
                PeriodSeconds = 10,
                TimeoutSeconds = 5,
                FailureThreshold = 6,
            },
            SecurityContext = PodSecurity.ContainerContext(),
            VolumeMounts =
            [
                PodParts.Mount("run", WorkFolder),
                PodParts.Mount("tmp", "/tmp"),
                .. hasFiles
                    ? [PodParts.Mount("certificates", KarapaceFiles.Folder, isReadOnly: true)]
                    : Array.Empty<V1VolumeMount>(),
            ],
        };

    private static V1EnvVar Variable(KeyValuePair<string, ConfigValue> setting) =>
        new() { Name = KarapaceEnvironment.NameOf(setting.Key), Value = EnvironmentText.Literal(setting.Value.Text) };

    private static V1ExecAction SchemasLoadedCheck(KarapaceIdentity identity)
    {
        var loopback =
            identity.Spec.Config.GetValueOrDefault("host")?.Text.Contains(':') == true ? "[::1]" : "127.0.0.1";
        return new V1ExecAction
        {
            Command = ["python3", "-c", SchemasLoadedProbe, $"{identity.Scheme}://{loopback}:{identity.Port}/_health"],
        };
    }

    private static V1TCPSocketAction Socket(KarapaceIdentity identity) => new() { Port = identity.Port };
}
