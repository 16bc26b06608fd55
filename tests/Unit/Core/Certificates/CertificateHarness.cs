using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

/// <summary>
/// Holds the Secrets of a cluster in memory, together with simulated nodes that load them on request.
/// </summary>
internal sealed class CertificateHarness
{
    private readonly Dictionary<ObjectKey, KubeObject> _secrets = [];
    private int _version;

    public CertificateHarness(int brokers = 2)
    {
        Desired = new DesiredCertificates(
            "orders",
            "streaming",
            [new CertificateGroup("orders-brokers", [.. Enumerable.Range(0, brokers).Select(Node)])]
        );
        Nodes = [.. Desired.Nodes[0].Nodes.Select(node => new LoadedNode(node.Pod))];
    }

    public DateTimeOffset Now { get; private set; } = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    public DesiredCertificates Desired { get; set; }

    public ImmutableArray<LoadedNode> Nodes { get; }

    /// <summary>The start time of each node for which it is known.</summary>
    public Dictionary<string, DateTimeOffset> StartTimes { get; } = [];

    public CertificateState State
    {
        get
        {
            var served = Nodes
                .Where(node => node.Thumbprint is not null)
                .ToImmutableDictionary(node => node.Pod, node => node.Thumbprint!);
            return CertificateState.Of(Desired, _secrets, served, Now) with
            {
                StartTimes = StartTimes.ToImmutableDictionary(),
            };
        }
    }

    public static NodeNames Node(int ordinal) =>
        new(
            $"orders-brokers-{ordinal}",
            [$"orders-brokers-{ordinal}.orders-brokers.streaming.svc", "orders-bootstrap.streaming.svc", "127.0.0.1"]
        );

    public CertificatePlan Plan() => CertificatePlan.Next(Desired, State, Now);

    /// <summary>Applies the next step and returns it, or returns null if there is none.</summary>
    public CertificateStep? ApplyNextStep()
    {
        if (Plan().Step is not { } step)
            return null;
        var cluster = new KafkaCluster
        {
            Metadata = new ResourceMetadata { Name = "orders", Namespace = "streaming" },
            Spec = new KafkaClusterSpec { Version = "4.2.1" },
        };
        Write(
            new CertificateSecretRenderer(cluster, "11111111-2222-3333-4444-555555555555", Desired).Render(
                step,
                State,
                Now
            )
        );
        return step;
    }

    /// <summary>Applies steps until none is left, and reloads the nodes after each step.</summary>
    /// <returns>The names of the steps.</returns>
    public List<string> ApplyAllSteps()
    {
        var stepNames = new List<string>();
        while (ApplyNextStep() is { } step)
        {
            stepNames.Add(step.GetType().Name);
            Assert.True(stepNames.Count < 50, string.Join(" ", stepNames));
            foreach (var node in Nodes)
                Load(node);
        }

        return stepNames;
    }

    public void Load(LoadedNode node)
    {
        var leaves = State.Leaves["orders-brokers"];
        if (leaves.Pods.TryGetValue(node.Pod, out var leaf))
            (node.Leaf, node.ClusterTrust, node.ClientsTrust) = (leaf, leaves.ClusterTrust!, leaves.ClientsTrust!);
    }

    /// <summary>Restarts the node, which loads the stored certificate and trust bundles.</summary>
    public void Restart(LoadedNode node)
    {
        StartTimes[node.Pod] = Now;
        Load(node);
    }

    public void AdvanceTime(TimeSpan time) => Now += time;

    /// <summary>Makes the cluster take a CA from a Secret that the user provides.</summary>
    public void UseCaFrom(string secret, CaKind kind) =>
        Desired = Desired with { UserProvidedCaSecrets = Desired.UserProvidedCaSecrets.SetItem(kind, secret) };

    public KubeObject? FindSecret(string name) =>
        _secrets.GetValueOrDefault(new ObjectKey(ResourceType.Secrets, "streaming", name));

    public string ReadFile(string secret, string file) =>
        System.Text.Encoding.UTF8.GetString(
            Convert.FromBase64String(FindSecret(secret)!.At("data", file)!.Value.GetString()!)
        );

    public void ProvideSecret(string name, string certificates, string key) =>
        ProvideSecret(name, ("ca.crt", certificates), ("ca.key", key));

    public void ProvideSecret(string name, params (string Key, string Text)[] entries) =>
        Store(
            KubeObject.Of(
                ResourceType.Secrets,
                new JsonObject
                {
                    ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "streaming" },
                    ["data"] = new JsonObject(
                        entries.Select(entry => KeyValuePair.Create<string, JsonNode?>(entry.Key, Base64(entry.Text)))
                    ),
                }
            )
        );

    public void DeleteSecret(string secret) =>
        Assert.True(_secrets.Remove(new ObjectKey(ResourceType.Secrets, "streaming", secret)));

    /// <summary>Changes a file of a Secret as <c>kubectl edit</c> would.</summary>
    public void EditFile(string secret, string file, string text)
    {
        var json = FindSecret(secret)!.ToNode();
        json["data"]![file] = Base64(text);
        json["metadata"]!["managedFields"] = new JsonArray(
            new JsonObject
            {
                ["manager"] = "kubectl-edit",
                ["operation"] = "Update",
                ["fieldsV1"] = new JsonObject { ["f:data"] = new JsonObject { [$"f:{file}"] = new JsonObject() } },
            }
        );
        Store(KubeObject.Of(ResourceType.Secrets, json));
    }

    private static string Base64(string text) => Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(text));

    private void Write(SecretWrite write)
    {
        var live = _secrets.GetValueOrDefault(write.Secret.Key);
        Assert.Equal(
            write.IsNew,
            live is null
                && write.Secret.ResourceVersion.Length == 0
                && write.Secret.Key.Name.EndsWith("-key", StringComparison.Ordinal)
        );
        Assert.Equal(live?.ResourceVersion ?? "", write.Secret.ResourceVersion);
        Store(write.Secret);
    }

    private void Store(KubeObject secret)
    {
        var json = secret.ToNode();
        json["metadata"]!["resourceVersion"] = (++_version).ToString(CultureInfo.InvariantCulture);
        _secrets[secret.Key] = KubeObject.Of(ResourceType.Secrets, json);
    }
}

/// <summary>The certificate and trust bundles that a node loaded most recently.</summary>
internal sealed class LoadedNode(string pod)
{
    public string Pod => pod;

    public IssuedCertificate? Leaf { get; set; }

    public string ClusterTrust { get; set; } = "";

    public string ClientsTrust { get; set; } = "";

    public string? Thumbprint => Leaf?.Certificate.Thumbprint;

    public string Host => $"{pod}.orders-brokers.streaming.svc";

    public LoadedNode Copy() =>
        new(pod)
        {
            Leaf = Leaf,
            ClusterTrust = ClusterTrust,
            ClientsTrust = ClientsTrust,
        };
}
