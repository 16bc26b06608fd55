using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;

namespace GitOpsKafka.TestCluster;

/// <summary>A real Gitea on loopback, in offline mode, with SQLite and one user. Not thread-safe.</summary>
public sealed class GiteaServer : IAsyncDisposable
{
    private const string User = "platform";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);

    private readonly TempFolder _folder = new("gitea");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly string _password = RandomNumberGenerator.GetHexString(24);
    private readonly HttpClient _api = new(new SocketsHttpHandler { UseProxy = false });
    private readonly string _program;
    private readonly GitCommand _git;
    private ChildProcess? _process;

    private GiteaServer(TestDependencies dependencies)
    {
        _program = TestDependencies.Require(dependencies.Gitea, dependencies.GiteaSkipReason);
        _git = new GitCommand(
            TestDependencies.Require(dependencies.Git, dependencies.GitSkipReason),
            _folder.CreateFolder("client"),
            ""
        );
        _api.BaseAddress = new Uri($"http://{_port.Address}/api/v1/");
        var login = Convert.ToBase64String(Encoding.ASCII.GetBytes($"{User}:{_password}"));
        _api.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Basic", login);
    }

    /// <summary>Starts a server without repositories.</summary>
    /// <exception cref="InvalidOperationException">
    /// Gitea is not installed; see <see cref="TestDependencies.GiteaSkipReason"/>.
    /// </exception>
    public static async Task<GiteaServer> StartAsync(TestDependencies dependencies, CancellationToken cancellationToken)
    {
        var server = new GiteaServer(dependencies);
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
    public string CloneUrl(string repository) => $"http://{_port.Address}/{User}/{repository}.git";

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
        var url = $"http://{User}:{_password}@{_port.Address}/{User}/{name}.git";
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

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.DisposeAsync();
        }

        _api.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        await File.WriteAllTextAsync(_folder.File("app.ini"), Configuration(), cancellationToken);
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

    private async Task PostAsync<T>(string path, T body, CancellationToken cancellationToken)
    {
        using var response = await _api.PostAsJsonAsync(path, body, cancellationToken);
        if (!response.IsSuccessStatusCode)
        {
            var text = await response.Content.ReadAsStringAsync(cancellationToken);
            throw new ChildProcessException(
                $"Gitea responded to {path} with {response.StatusCode}: {text}\n{_process!.ReadLogTail()}"
            );
        }
    }

    // The tests run as root where they start Kubernetes nodes. Source:
    // https://docs.gitea.com/administration/config-cheat-sheet.
    private string Configuration() =>
        $"""
            RUN_MODE = prod
            RUN_USER = {Environment.UserName}
            I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
            [server]
            HTTP_ADDR = {LoopbackPort.Host}
            HTTP_PORT = {_port}
            ROOT_URL = http://{_port.Address}/
            LOCAL_ROOT_URL = http://{_port.Address}/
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
