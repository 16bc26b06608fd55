using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// A real SeaweedFS with its S3 API, one bucket and one access key, and without telemetry. Not thread-safe.
/// </summary>
/// <remarks>
/// The master warms up for 15 seconds after each start, and delays writes until then. Start it before other servers.
/// </remarks>
public sealed class SeaweedServer : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);
    private static readonly string[] Services = ["master", "volume", "filer", "s3"];

    private readonly TempFolder _folder = new("seaweedfs");
    private readonly Dictionary<string, LoopbackPort> _ports = [];
    private readonly HttpClient _filer = new(new SocketsHttpHandler { UseProxy = false });
    private readonly string _program;
    private readonly IPAddress _address;
    private ChildProcess? _process;

    private SeaweedServer(TestDependencies dependencies, IPAddress address)
    {
        _program = TestDependencies.Require(dependencies.Weed, dependencies.SeaweedSkipReason);
        _address = address;
        foreach (var service in Services)
        {
            _ports[$"{service}.port"] = LoopbackPort.Reserve();
            _ports[$"{service}.port.grpc"] = LoopbackPort.Reserve();
        }

        _ports["s3.port.https"] = LoopbackPort.Reserve();
    }

    /// <summary>The HTTP URL of the S3 API. It stays the same after a restart.</summary>
    public string Endpoint => $"http://{_address}:{_ports["s3.port"]}";

    /// <summary>The HTTPS URL of the S3 API, whose certificate <see cref="CaFile"/> verifies.</summary>
    public string TlsEndpoint => $"https://{_address}:{_ports["s3.port.https"]}";

    /// <summary>The name of a bucket that exists.</summary>
    public string Bucket { get; } = "backups";

    public string AccessKeyId { get; } = RandomNumberGenerator.GetHexString(20);

    public string SecretAccessKey { get; } = RandomNumberGenerator.GetHexString(40);

    public string AccessKeyIdFile => _folder.File("access-key-id");

    public string SecretAccessKeyFile => _folder.File("secret-access-key");

    public string CaFile => _folder.File("ca.crt");

    /// <summary>Starts a server on loopback.</summary>
    /// <exception cref="InvalidOperationException">
    /// SeaweedFS is not installed; see <see cref="TestDependencies.SeaweedSkipReason"/>.
    /// </exception>
    public static Task<SeaweedServer> StartAsync(TestDependencies dependencies, CancellationToken cancellationToken) =>
        StartAsync(dependencies, IPAddress.Loopback, cancellationToken);

    /// <summary>Starts a server whose S3 service listens on an address of this machine that pods can reach.</summary>
    /// <remarks>The master, the volume server and the filer, which do not authenticate, stay on loopback.</remarks>
    public static async Task<SeaweedServer> StartAsync(
        TestDependencies dependencies,
        IPAddress address,
        CancellationToken cancellationToken
    )
    {
        // No S3 client in this process or its children may query the instance metadata service.
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        var server = new SeaweedServer(dependencies, address);
        try
        {
            await server.WriteConfigurationAsync(cancellationToken);
            await server.RestartAsync(cancellationToken);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Kills the server. Its data and its ports are kept.</summary>
    public async Task StopAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        _process = null;

        // SeaweedFS creates these sockets in /tmp, whatever its flags say.
        foreach (var port in _ports.Values)
        {
            foreach (var socket in Directory.EnumerateFiles("/tmp", $"seaweedfs-*-{port}.sock"))
                File.Delete(socket);
        }
    }

    /// <summary>Starts the server again, after stopping it if it runs, and waits until it has its bucket.</summary>
    public async Task RestartAsync(CancellationToken cancellationToken)
    {
        await StopAsync();

        // A master with saved Raft state waits for an election. The volume server reports all that a new one needs.
        var master = _folder.CreateFolder($"master-{Path.GetRandomFileName()}");
        string[] arguments =
        [
            "-logtostderr",
            "server",
            $"-dir={_folder.CreateFolder("data")}",
            $"-ip={LoopbackPort.Host}",
            $"-ip.bind={LoopbackPort.Host}",
            $"-master.dir={master}",
            "-master.peers=none",
            "-master.telemetry=false",
            "-master.volumeSizeLimitMB=4096",
            "-volume.max=100",
            "-volume.minFreeSpace=0",
            "-filer",
            "-s3",
            $"-s3.ip.bind={_address}",
            $"-s3.config={_folder.File("s3.json")}",
            $"-s3.cert.file={_folder.File("tls.crt")}",
            $"-s3.key.file={_folder.File("tls.key")}",
            "-s3.port.iceberg=0",
            .. _ports.Select(port => $"-{port.Key}={port.Value}"),
        ];
        var environment = new Dictionary<string, string?>
        {
            ["HOME"] = _folder.Path,
            // The filer would keep its database in the folder of the master.
            ["WEED_LEVELDB2_ENABLED"] = "true",
            ["WEED_LEVELDB2_DIR"] = _folder.CreateFolder("filer"),
            // SeaweedFS would accept these as the credentials of an administrator.
            ["AWS_ACCESS_KEY_ID"] = null,
            ["AWS_SECRET_ACCESS_KEY"] = null,
        };
        _process = ChildProcess.Start("SeaweedFS", _program, arguments, _folder.File("weed.log"), environment);
        await _process.WaitUntilAsync(IsReadyAsync, StartTimeout, cancellationToken);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _filer.Dispose();
        foreach (var port in _ports.Values)
            port.Dispose();
        _folder.Dispose();
    }

    private async Task WriteConfigurationAsync(CancellationToken cancellationToken)
    {
        var identities = $$"""
            {
              "identities": [
                {
                  "name": "backup",
                  "credentials": [{ "accessKey": "{{AccessKeyId}}", "secretKey": "{{SecretAccessKey}}" }],
                  "actions": ["Read", "Write", "List"]
                }
              ]
            }
            """;
        using var authority = new CertificateAuthority("seaweedfs");
        authority.WriteServerCertificate(_folder.File("tls.crt"), _folder.File("tls.key"), _address.ToString());
        await File.WriteAllTextAsync(CaFile, authority.CertificatePem, cancellationToken);
        await File.WriteAllTextAsync(_folder.File("s3.json"), identities, cancellationToken);
        await File.WriteAllTextAsync(AccessKeyIdFile, AccessKeyId, cancellationToken);
        await File.WriteAllTextAsync(SecretAccessKeyFile, SecretAccessKey, cancellationToken);
    }

    /// <summary>Writes a file through the filer, which also creates the bucket and its volumes.</summary>
    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(_address, _ports["s3.port"].Number, cancellationToken);

            var file = new Uri($"http://{_ports["filer.port"].Address}/buckets/{Bucket}/ready");
            using var content = new StringContent("ready");
            using var written = await _filer.PutAsync(file, content, cancellationToken);
            using var deleted = await _filer.DeleteAsync(file, cancellationToken);
            return written.IsSuccessStatusCode && deleted.IsSuccessStatusCode;
        }
        catch (Exception exception) when (exception is SocketException or HttpRequestException)
        {
            return false;
        }
    }
}
