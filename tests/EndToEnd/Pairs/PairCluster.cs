using System.Security.Cryptography;
using Confluent.Kafka;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Pairs;

/// <summary>One generated cluster on real pods, with the servers and Secrets that its features need.</summary>
internal sealed class PairCluster : IAsyncDisposable
{
    public const string Resource = $"kafkacluster/{PairManifests.Cluster}";

    /// <summary>Exceeds the grace period of a broker that does not shut down by itself.</summary>
    public static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(8);

    private const string ManifestFile = "pairs.yaml";

    private readonly RealPlatform _platform;
    private readonly TempFolder _folder = new("pairs");
    private readonly CertificateAuthority _root = new("Company root");
    private readonly string _password = RandomNumberGenerator.GetHexString(24);
    private readonly TokenIssuer _issuer;
    private bool _isPushed;

    public PairCluster(RealPlatform platform, Feature features, string @namespace)
    {
        _platform = platform;
        _issuer = new TokenIssuer(_root, platform.Cluster.Host);
        Manifests = new PairManifests(features, @namespace, _issuer.Issuer);
        Pods = new NamespacePods(platform.Kubernetes, platform.Cluster.Kubectl, @namespace);
        RemoteFolder = _folder.CreateFolder("remote");
    }

    public PairManifests Manifests { get; }

    public NamespacePods Pods { get; }

    /// <summary>The folder with the tiered segments.</summary>
    public string RemoteFolder { get; }

    /// <summary>Null without <see cref="Feature.Backup"/>.</summary>
    public BackupBucket? Bucket { get; private set; }

    private string Namespace => Manifests.Namespace;

    /// <summary>Pushes all manifests in one commit.</summary>
    public async Task PushAsync()
    {
        await LoadImagesAsync();
        await _platform.Namespaces.CreateAsync(Namespace);
        await CreateSecretAsync("login", new() { ["ca.crt"] = _root.CertificatePem, ["password"] = _password });
        foreach (var name in (string[])["company-cluster", "company-clients"])
        {
            using var ca = new CertificateAuthority(name, _root);
            await CreateSecretAsync(
                name,
                new() { ["ca.crt"] = ca.CertificatePem + _root.CertificatePem, ["ca.key"] = ca.KeyPem }
            );
        }

        if (Manifests.Has(Feature.TieredStorage))
            await SharedVolume.CreateAsync(_platform.Cluster.Kubectl, Namespace, RemoteFolder);
        if (Manifests.Has(Feature.Backup))
            Bucket = await BackupBucket.StartAsync(_platform.Cluster, Namespace, PairManifests.Cluster);
        await _platform.PushAsync(ManifestFile, $"{Manifests.ToYaml()}\n---\n{Bucket?.Manifest}");
        _isPushed = true;
    }

    /// <summary>
    /// Removes the tiered topic in a commit of its own, as the manual advises before the deletion of a cluster, and
    /// waits until Kafka has deleted remote segments.
    /// </summary>
    public async Task DeleteTieredTopicAsync()
    {
        var before = CountRemoteFiles();
        var others = Manifests.Documents.Where(document => document.Resource != "kafkatopic/letters");
        await _platform.PushAsync(ManifestFile, string.Join("\n---\n", others.Select(document => document.Yaml)));
        await Eventually.TrueAsync(() => Task.FromResult(CountRemoteFiles() < before), "the segments to be deleted");
    }

    public int CountRemoteFiles() => Directory.GetFiles(RemoteFolder, "*", SearchOption.AllDirectories).Length;

    public async Task WaitUntilReadyAsync()
    {
        foreach (var (resource, _) in Manifests.Documents)
            await _platform.WaitForConditionAsync(resource, "True", WaitTimeout, Namespace);
    }

    /// <summary>Returns the configuration with which a user connects to a listener.</summary>
    public async Task<ClientConfig> GetClientAsync(Feature listener, string user)
    {
        var name = PairManifests.NameOf(listener);
        var client = new ClientConfig
        {
            BootstrapServers = await _platform.GetBootstrapAsync(Resource, Namespace, name),
        };
        if (listener == Feature.Anonymous)
            return client;
        if (listener is Feature.Mtls or Feature.Scram)
        {
            var secret = await _platform.Kubernetes.CoreV1.ReadNamespacedSecretAsync($"{user}-{name}", Namespace);
            return ClientConfigs.OfUser(secret, client.BootstrapServers);
        }

        client.SecurityProtocol = SecurityProtocol.SaslSsl;
        client.SslCaPem = Manifests.Has(Feature.OwnCa)
            ? _root.CertificatePem
            : await new ClientCertificates(_platform.Kubernetes, Namespace, PairManifests.Cluster).GetCaBundleAsync();
        if (listener == Feature.Custom)
            return new ClientConfig(client)
            {
                SaslMechanism = SaslMechanism.Plain,
                SaslUsername = user,
                SaslPassword = _password,
            };
        _issuer.SetClient(user, _password);
        return new ClientConfig(client)
        {
            SaslMechanism = SaslMechanism.OAuthBearer,
            SaslOauthbearerMethod = SaslOauthbearerMethod.Oidc,
            SaslOauthbearerTokenEndpointUrl = _issuer.TokenEndpoint.ToString(),
            SaslOauthbearerClientId = user,
            SaslOauthbearerClientSecret = _password,
            HttpsCaPem = _root.CertificatePem,
        };
    }

    public async ValueTask DisposeAsync()
    {
        if (_isPushed)
            await _platform.RemoveAsync(ManifestFile);
        await Eventually.TrueAsync(
            async () => (await Pods.GetUidsAsync()).Count == 0,
            "the pods to be deleted",
            WaitTimeout
        );
        if (Bucket is not null)
            await Bucket.DisposeAsync();
        await _issuer.DisposeAsync();
        _root.Dispose();
        _folder.Dispose();
    }

    private Task<V1Secret> CreateSecretAsync(string name, Dictionary<string, string> data) =>
        _platform.Kubernetes.CoreV1.CreateNamespacedSecretAsync(
            new V1Secret
            {
                Metadata = new V1ObjectMeta { Name = name },
                StringData = data,
            },
            Namespace
        );

    private async Task LoadImagesAsync()
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(Manifests.Version);
        Skip.If(skipReason is not null, skipReason);
        var kafka = TestDependencies.Current.Kafka(Manifests.Version);
        await _platform.Cluster.LoadKafkaImageAsync(kafka, default);
        if (Manifests.Has(Feature.Backup))
            await ProductImage.LoadAsync(_platform.Cluster);
        if (!Manifests.Has(Feature.TieredStorage) && !Manifests.Has(Feature.Connect))
            return;
        var storage = Path.Combine(_folder.CreateFolder("image/tiered"), "plugin.jar");
        await JavaPlugin.CompileAsync(kafka, "FolderStorage.java", storage, default);
        File.Copy(
            Directory.GetFiles(Path.Combine(kafka.Home, "libs"), "connect-file-*.jar").Single(),
            Path.Combine(_folder.CreateFolder("image/file"), "plugin.jar")
        );
        await _platform.Cluster.LoadPluginImageAsync(Manifests.PluginImage, _folder.File("image"), default);
    }
}
