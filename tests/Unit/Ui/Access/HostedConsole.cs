using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Consoles;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Ui.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

/// <summary>
/// Runs the in-cluster console on loopback, with its real middleware and OIDC handlers. Kubernetes, its RBAC, Kafka and
/// the clock are simulated.
/// </summary>
internal sealed class HostedConsole : IAsyncDisposable
{
    /// <summary>The public URL. Nothing resolves it, because <see cref="Browser"/> also acts as the proxy.</summary>
    public const string Url = "https://console.example.com";

    public const string SessionKey = "0123456789abcdef0123456789abcdef";

    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(60);

    private readonly TempFolder _folder = new("console");
    private readonly List<ConsoleReplica> _replicas = [];
    private readonly MemoryLog<HostedConsole> _log = new();

    private HostedConsole(FakeTimeProvider time, OidcIssuer issuer)
    {
        (Time, Issuer) = (time, issuer);
        Kubernetes = new SimulatedKubernetes(time, new Random(1));
        Kafka = new SimulatedKafka(Kubernetes, time, TimeSpan.Zero);
        File.WriteAllText(ClientSecretFile, issuer.ClientSecret + "\n");
        File.WriteAllText(SessionKeyFile, SessionKey);
    }

    /// <summary>It starts at the real time, by which the cookie jar and the TLS client judge expiry.</summary>
    public FakeTimeProvider Time { get; }

    public OidcIssuer Issuer { get; }

    public RbacFake Rbac { get; } = new();

    public SimulatedKubernetes Kubernetes { get; }

    public SimulatedKafka Kafka { get; }

    /// <summary>The replica that started last, which receives the requests.</summary>
    public ConsoleReplica Replica => _replicas[^1];

    public string ClientSecretFile => _folder.File("client-secret");

    public string SessionKeyFile => _folder.File("session-key");

    /// <summary>Everything that was logged at any level, with the exceptions.</summary>
    public string Log => string.Join('\n', _log.Lines);

    /// <summary>Adds routes to the replicas that start afterward.</summary>
    public Action<WebApplication>? MapMore { get; set; }

    /// <summary>Adds or replaces services of the replicas that start afterward.</summary>
    public Action<IServiceCollection>? AddMore { get; set; }

    /// <summary>Starts the issuer, but no replica.</summary>
    public static async Task<HostedConsole> CreateAsync()
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(TimeProvider.System.GetUtcNow().ToUnixTimeSeconds());
        var time = new FakeTimeProvider(now);
        return new HostedConsole(time, await OidcIssuer.StartAsync(time));
    }

    /// <summary>Starts a replica in which the group <c>oidc:admins</c> may read everything.</summary>
    /// <inheritdoc cref="StartReplicaAsync"/>
    public static async Task<HostedConsole> StartAsync(params IEnumerable<string> flags)
    {
        var console = await CreateAsync();
        console.Rbac.Bind("oidc:admins", @namespace: null);
        console.Issuer.User = OidcIssuer.Claims("ada@example.com", "admins");
        await console.StartReplicaAsync(flags);
        return console;
    }

    /// <param name="flags">Flags that override the defaults of the test.</param>
    public async Task StartReplicaAsync(params IEnumerable<string> flags)
    {
        var (port, healthPort) = (LoopbackPort.Reserve(), LoopbackPort.Reserve());
        string[] arguments =
        [
            $"--url={Url}",
            $"--listen={port.Address}",
            $"--health-port={healthPort}",
            $"--session-key-file={SessionKeyFile}",
            $"--oidc-issuer-url={Issuer.Url}",
            $"--oidc-client-id={OidcIssuer.ClientId}",
            $"--oidc-client-secret-file={ClientSecretFile}",
            "--oidc-username-claim=email",
            "--oidc-groups-claim=groups",
            "--oidc-groups-prefix=oidc:",
            $"--Oidc:CaCertificate={Issuer.Ca.CertificatePem}",
            $"--Console:ScratchDirectory={_folder.Path}",
            "--Logging:LogLevel:Default=Trace",
            .. flags,
        ];
        var application = ConsoleHost.Create(arguments, builder =>
        {
            builder.Logging.ClearProviders().AddProvider(new SingleLoggerProvider(_log));
            builder
                .Services.AddSingleton<TimeProvider>(Time)
                .AddSingleton<IKubernetesApi>(Kubernetes)
                .AddSingleton<IKafkaAdminProvider>(Kafka)
                .AddSingleton<IAccessReviewer>(Rbac);
            AddMore?.Invoke(builder.Services);
        });
        await application.Services.ValidateOptionsAsync(CancellationToken.None);
        application.MapConsoleProcess();
        MapMore?.Invoke(application);
        _replicas.Add(new ConsoleReplica(application, port, healthPort));
        await application.StartAsync(CancellationToken.None);
        await Get<WatchCaches>().WaitForSyncAsync(CancellationToken.None).WaitAsync(Deadline);
    }

    public T Get<T>()
        where T : notnull => Replica.Application.Services.GetRequiredService<T>();

    /// <summary>Returns a browser that has signed in.</summary>
    public async Task<Browser> SignInAsync(string email, params IEnumerable<string> groups)
    {
        Issuer.User = OidcIssuer.Claims(email, groups);
        var browser = new Browser(this);
        var page = await browser.NavigateAsync("/");
        Assert.True(browser.SessionCookies.Count > 0, $"The login failed: {page.Body}\n{Log}");
        return browser;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var replica in _replicas)
            await replica.DisposeAsync();
        await Issuer.DisposeAsync();
        _folder.Dispose();
    }
}
