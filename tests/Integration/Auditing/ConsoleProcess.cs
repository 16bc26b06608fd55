using System.Net;
using GitOpsKafka.Tests.Support.Consoles;

namespace GitOpsKafka.Tests.Integration.Auditing;

/// <summary>
/// Runs the in-cluster console for a platform, with an OIDC issuer. Each team is a group that may view the namespace of
/// the same name.
/// </summary>
internal sealed class ConsoleProcess(LivePlatform platform) : IAsyncDisposable
{
    private readonly TempFolder _folder = new("console");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly LoopbackPort _healthPort = LoopbackPort.Reserve();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
    private OidcIssuer? _issuer;
    private ChildProcess? _process;

    public async Task StartAsync()
    {
        var readers = Path.Combine(Checkout.Root, "manifests", "install", "readers.yaml");
        await platform.Kubectl.GetAsync(default, "apply", "--server-side", "-f", readers);
        _issuer = await OidcIssuer.StartAsync(TimeProvider.System);
        await File.WriteAllTextAsync(_folder.File("session-key"), new string('k', 32));
        string[] arguments =
        [
            Checkout.GetProgramPath("ui"),
            $"--url=http://{_port.Address}",
            $"--listen={_port.Address}",
            $"--health-port={_healthPort}",
            $"--session-key-file={_folder.File("session-key")}",
            $"--oidc-issuer-url={_issuer.Url}",
            $"--oidc-client-id={OidcIssuer.ClientId}",
            "--oidc-username-claim=email",
            "--oidc-groups-claim=groups",
            "--oidc-groups-prefix=oidc:",
            $"--bootstrap-servers={platform.Kafka.BootstrapServers}",
            $"--kubeconfig={platform.Kubeconfig}",
            .. platform.ExtraArguments,
        ];
        var environment = new Dictionary<string, string?>
        {
            ["Oidc__CaCertificate"] = _issuer.Ca.CertificatePem,
            ["Console__ScratchDirectory"] = _folder.Path,
        };
        _process = ChildProcess.Start("console", "dotnet", arguments, _folder.File("console.log"), environment);
        await _process.WaitUntilAsync(IsReadyAsync, TimeSpan.FromMinutes(2), default);
    }

    public Task AdmitAsync(string team) =>
        platform.Kubectl.GetAsync(
            default,
            $"-n {team} create rolebinding team --clusterrole=gitopskafka-view --group=oidc:{team}".Split(' ')
        );

    /// <summary>Sends a GET request as a member of a team.</summary>
    public async Task<(HttpStatusCode Status, string Body)> GetAsync(string team, string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"http://{_port.Address}/{path}");
        request.Headers.Authorization = new("Bearer", _issuer!.CreateToken(OidcIssuer.Claims("me@example.com", team)));
        using var response = await _http.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>Returns the model of a view, which must exist. Only the API accepts a token.</summary>
    public async Task<string> ReadAsync(string team, string path)
    {
        var (status, body) = await GetAsync(team, path);
        Assert.True(status == HttpStatusCode.OK, $"{path}: {status} {body}");
        return body;
    }

    /// <summary>Returns the items on all pages of a list, such as <c>changes</c>.</summary>
    /// <param name="field">The field of the model that has the list.</param>
    public async Task<List<JsonElement>> ListAsync(string team, string view, string field)
    {
        var items = new List<JsonElement>();
        for (var page = 1; ; page++)
        {
            var list = JsonElement.Parse(await ReadAsync(team, $"api/v1/{view}?page={page}")).GetProperty(field);
            items.AddRange(list.GetProperty("items").EnumerateArray());
            if (page >= list.GetProperty("pageCount").GetInt32())
                return items;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var server in new IAsyncDisposable?[] { _process, _issuer })
        {
            if (server is not null)
                await server.DisposeAsync();
        }

        foreach (var resource in new IDisposable[] { _http, _port, _healthPort, _folder })
            resource.Dispose();
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        if (!await _healthPort.IsListeningAsync(cancellationToken))
            return false;
        using var response = await _http.GetAsync(new Uri($"http://{_healthPort.Address}/readyz"), cancellationToken);
        return response.IsSuccessStatusCode;
    }
}
