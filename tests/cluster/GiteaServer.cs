using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace GitOpsKafka.TestCluster;

/// <summary>A real Gitea on loopback, in offline mode, with SQLite and one user. Not thread-safe.</summary>
public sealed class GiteaServer : IAsyncDisposable
{
    private const string User = "platform";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);

    private readonly TempFolder _folder = new("gitea");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly string _password = RandomNumberGenerator.GetHexString(24);
    private readonly CertificateAuthority _ca = new("Gitea test CA");
    private readonly string _scheme;
    private readonly HttpClient _api;
    private readonly string _program;
    private readonly GitCommand _git;
    private ChildProcess? _process;

    private GiteaServer(TestDependencies dependencies, bool usesTls)
    {
        _scheme = usesTls ? "https" : "http";
        _api = _ca.CreateHttpClient();
        _program = TestDependencies.Require(dependencies.Gitea, dependencies.GiteaSkipReason);
        _git = new GitCommand(
            TestDependencies.Require(dependencies.Git, dependencies.GitSkipReason),
            _folder.CreateFolder("client"),
            _folder.File("ca.crt")
        );
        _api.BaseAddress = new Uri($"{_scheme}://{_port.Address}/api/v1/");
        var login = Convert.ToBase64String(Encoding.ASCII.GetBytes($"{User}:{_password}"));
        _api.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Basic", login);
    }

    /// <summary>The CA of the server's certificate, if it uses TLS.</summary>
    public string CaCertificatePem => _ca.CertificatePem;

    /// <summary>Starts a server without repositories.</summary>
    /// <exception cref="InvalidOperationException">
    /// Gitea is not installed; see <see cref="TestDependencies.GiteaSkipReason"/>.
    /// </exception>
    public static async Task<GiteaServer> StartAsync(
        TestDependencies dependencies,
        CancellationToken cancellationToken,
        bool usesTls = false
    )
    {
        var server = new GiteaServer(dependencies, usesTls);
        try
        {
            await server.RunAsync(cancellationToken);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the URL from which anyone can clone a repository.</summary>
    public string CloneUrl(string repository) => $"{_scheme}://{_port.Address}/{User}/{repository}.git";

    /// <summary>Creates a public repository whose branch <c>main</c> has a README, and clones it.</summary>
    public async Task<WorkingCopy> CreateRepositoryAsync(string name, CancellationToken cancellationToken)
    {
        var repository = new
        {
            name,
            default_branch = "main",
            auto_init = true,
            readme = "Default",
        };
        await PostAsync("user/repos", repository, cancellationToken);
        var copy = _folder.File($"copy-{name}");
        var url = $"{_scheme}://{User}:{_password}@{_port.Address}/{User}/{name}.git";
        await _git.RunAsync(_folder.Path, environment: null, cancellationToken, "clone", "--quiet", url, copy);
        return new WorkingCopy(_git, copy);
    }

    /// <summary>Adds a webhook that Gitea signs with the secret and sends for each push.</summary>
    public Task AddWebhookAsync(string repository, Uri url, string secret, CancellationToken cancellationToken)
    {
        string[] events = ["push"];
        var hook = new
        {
            type = "gitea",
            active = true,
            events,
            config = new
            {
                url,
                content_type = "json",
                secret,
            },
        };
        return PostAsync($"repos/{User}/{repository}/hooks", hook, cancellationToken);
    }

    /// <summary>Creates an access token that may write to the user's repositories.</summary>
    public async Task<string> CreateTokenAsync(string name, CancellationToken cancellationToken)
    {
        string[] scopes = ["write:repository"];
        var token = await PostAsync($"users/{User}/tokens", new { name, scopes }, cancellationToken);
        return JsonElement.Parse(token).GetProperty("sha1").GetString()!;
    }

    /// <summary>Returns all statuses that were set on a commit, with the oldest first.</summary>
    public async Task<List<JsonElement>> ListStatusesAsync(
        string repository,
        string commit,
        CancellationToken cancellationToken
    )
    {
        var path = $"repos/{User}/{repository}/statuses/{commit}";
        var statuses = await _api.GetFromJsonAsync<List<JsonElement>>(path, cancellationToken);
        return [.. (statuses ?? []).OrderBy(status => status.GetProperty("id").GetInt64())];
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.DisposeAsync();
        }

        _api.Dispose();
        _ca.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        await File.WriteAllTextAsync(_folder.File("app.ini"), Configuration(), cancellationToken);
        await File.WriteAllTextAsync(_folder.File("ca.crt"), _ca.CertificatePem, cancellationToken);
        _ca.WriteServerCertificate(_folder.File("tls.crt"), _folder.File("tls.key"));
        string[] common = ["--config", _folder.File("app.ini"), "--work-path", _folder.Path];
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["HOME"] = _folder.CreateFolder("home"),
        };
        _process = ChildProcess.Start("gitea", _program, [.. common, "web"], _folder.File("gitea.log"), environment);
        await _process.WaitUntilAsync(_port.IsListeningAsync, StartTimeout, cancellationToken);
        string[] createUser =
        [
            .. common,
            "admin",
            "user",
            "create",
            "--username",
            User,
            "--password",
            _password,
            "--email",
            "platform@example.com",
            "--must-change-password=false",
        ];
        (await ToolRun.RunAsync(_program, createUser, cancellationToken, environment)).EnsureSuccess();
    }

    private async Task<string> PostAsync<T>(string path, T body, CancellationToken cancellationToken)
    {
        using var response = await _api.PostAsJsonAsync(path, body, cancellationToken);
        var text = await response.Content.ReadAsStringAsync(cancellationToken);
        if (!response.IsSuccessStatusCode)
        {
            throw new ChildProcessException(
                $"Gitea responded to {path} with {response.StatusCode}: {text}\n{_process!.ReadLogTail()}"
            );
        }

        return text;
    }

    // The tests run as root where they start Kubernetes nodes. Source:
    // https://docs.gitea.com/administration/config-cheat-sheet.
    private string Configuration() =>
        $"""
            RUN_MODE = prod
            RUN_USER = {Environment.UserName}
            I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
            [server]
            PROTOCOL = {_scheme}
            CERT_FILE = {_folder.File("tls.crt")}
            KEY_FILE = {_folder.File("tls.key")}
            HTTP_ADDR = {LoopbackPort.Host}
            HTTP_PORT = {_port}
            ROOT_URL = {_scheme}://{_port.Address}/
            LOCAL_ROOT_URL = {_scheme}://{_port.Address}/
            OFFLINE_MODE = true
            DISABLE_SSH = true
            [database]
            DB_TYPE = sqlite3
            PATH = {_folder.File("gitea.db")}
            SQLITE_JOURNAL_MODE = WAL
            SQLITE_TIMEOUT = 30000
            [security]
            INSTALL_LOCK = true
            [service]
            DISABLE_REGISTRATION = true
            [webhook]
            ALLOWED_HOST_LIST = loopback
            DELIVER_TIMEOUT = 30
            [cron.update_checker]
            ENABLED = false
            [indexer]
            ISSUE_INDEXER_TYPE = db
            [actions]
            ENABLED = false
            [log]
            LEVEL = Warn

            """;
}
