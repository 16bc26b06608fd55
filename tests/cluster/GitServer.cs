using System.Globalization;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// A Git server on this machine, by default on loopback. git-daemon serves git://. If nginx and fcgiwrap are installed,
/// git http-backend also serves https:// with a certificate from the server's own CA. Anonymous clients can read and
/// push, but paths below <c>/private/</c> require a password. The methods that start and stop the server are not
/// thread-safe.
/// </summary>
public sealed class GitServer : IAsyncDisposable
{
    /// <summary>The user name for <see cref="GitRepository.PrivateUrl"/>.</summary>
    public const string UserName = "deploy";

    /// <summary>The password for <see cref="GitRepository.PrivateUrl"/>.</summary>
    public const string Password = "correct-horse";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(20);

    private readonly TestDependencies _dependencies;
    private readonly string _host;
    private readonly TempFolder _folder = new("git");
    private readonly LoopbackPort _gitPort = LoopbackPort.Reserve();
    private readonly LoopbackPort _httpsPort = LoopbackPort.Reserve();
    private readonly List<ChildProcess> _processes = [];

    private GitServer(TestDependencies dependencies, string host)
    {
        _dependencies = dependencies;
        _host = host;
        Git = new GitCommand(
            TestDependencies.Require(dependencies.Git, dependencies.GitSkipReason),
            _folder.CreateFolder("home"),
            CaFile
        );
        File.WriteAllText(CaFile, Ca.CertificatePem);
        Ca.WriteServerCertificate(_folder.File("server.crt"), _folder.File("server.key"), host);
        File.WriteAllText(_folder.File("passwords"), $"{UserName}:{{PLAIN}}{Password}\n");
        Root = _folder.CreateFolder("repositories");
    }

    /// <summary>The CA that issued the HTTPS certificate.</summary>
    public CertificateAuthority Ca { get; } = new("gitopskafka test git server");

    /// <summary>The path of the CA certificate in PEM format.</summary>
    public string CaFile => _folder.File("ca.crt");

    /// <summary>Whether https:// is served; see <see cref="TestDependencies.GitHttpsSkipReason"/>.</summary>
    public bool HasHttps => _dependencies.GitHttpsSkipReason is null;

    internal GitCommand Git { get; }

    internal string Root { get; }

    internal string GitAddress => $"git://{_host}:{_gitPort}";

    // The server must also listen on loopback, where this process checks its readiness.
    private string ListenAddress => _host == LoopbackPort.Host ? _host : "0.0.0.0";

    internal string HttpsAddress => $"https://{_host}:{_httpsPort}";

    /// <summary>
    /// Starts a server without repositories, which takes well under a second. Clients reach it at
    /// <paramref name="host"/>, which must be an address of this machine.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// git is not installed; see <see cref="TestDependencies.GitSkipReason"/>.
    /// </exception>
    public static async Task<GitServer> StartAsync(
        CancellationToken cancellationToken,
        TestDependencies? dependencies = null,
        string host = LoopbackPort.Host
    )
    {
        var server = new GitServer(dependencies ?? TestDependencies.Current, host);
        try
        {
            await server.ResumeAsync(cancellationToken);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Creates a repository with an empty branch <c>main</c>.</summary>
    public async Task<GitRepository> CreateRepositoryAsync(string name, CancellationToken cancellationToken)
    {
        var path = Path.Combine(Root, name + ".git");
        _ = await Git.RunAsync(
            Root,
            environment: null,
            cancellationToken,
            "init",
            "--quiet",
            "--bare",
            "--initial-branch=main",
            path
        );
        _ = await Git.RunAsync(path, environment: null, cancellationToken, "config", "http.receivepack", "true");
        return new GitRepository(this, name, path, _folder.CreateFolder("copies"));
    }

    /// <summary>Stops the server processes. The ports stay reserved.</summary>
    public async Task PauseAsync()
    {
        foreach (var process in _processes)
        {
            await process.DisposeAsync();
        }

        _processes.Clear();
    }

    /// <summary>Starts the server processes if they are not running.</summary>
    public async Task ResumeAsync(CancellationToken cancellationToken)
    {
        if (_processes.Count > 0)
        {
            return;
        }

        await StartDaemonAsync(cancellationToken);
        if (HasHttps)
        {
            await StartHttpsAsync(cancellationToken);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await PauseAsync();
        _gitPort.Dispose();
        _httpsPort.Dispose();
        Ca.Dispose();
        _folder.Dispose();
    }

    private async Task StartDaemonAsync(CancellationToken cancellationToken)
    {
        // Do not run "git daemon": git would fork the daemon, and the parent-death signal reaches only the process
        // started here.
        var program = Path.Combine(
            await Git.RunAsync(Root, environment: null, cancellationToken, "--exec-path"),
            "git-daemon"
        );
        string[] arguments =
        [
            "--reuseaddr",
            $"--listen={ListenAddress}",
            $"--port={_gitPort}",
            $"--base-path={Root}",
            "--export-all",
            "--enable=receive-pack",
            Root,
        ];
        await StartProcessAsync("git-daemon", program, arguments, _gitPort.IsListeningAsync, cancellationToken);
    }

    private async Task StartHttpsAsync(CancellationToken cancellationToken)
    {
        // Start one fcgiwrap per socket. With several workers fcgiwrap forks them, and the parent-death signal reaches
        // only the process started here.
        string[] sockets = [_folder.File("fcgi-1.sock"), _folder.File("fcgi-2.sock")];
        foreach (var socket in sockets)
        {
            File.Delete(socket);
            await StartProcessAsync(
                "fcgiwrap",
                _dependencies.FcgiWrap!,
                ["-f", "-c", "1", "-s", $"unix:{socket}"],
                _ => Task.FromResult(File.Exists(socket)),
                cancellationToken
            );
        }

        await File.WriteAllTextAsync(_folder.File("fastcgi.conf"), FastCgiParameters(), cancellationToken);
        await File.WriteAllTextAsync(_folder.File("nginx.conf"), NginxConfiguration(sockets), cancellationToken);
        string[] arguments = ["-p", _folder.Path, "-e", _folder.File("nginx.log"), "-c", _folder.File("nginx.conf")];
        await StartProcessAsync(
            "nginx",
            _dependencies.Nginx!,
            arguments,
            _httpsPort.IsListeningAsync,
            cancellationToken
        );
    }

    private async Task StartProcessAsync(
        string name,
        string program,
        string[] arguments,
        Func<CancellationToken, Task<bool>> isReady,
        CancellationToken cancellationToken
    )
    {
        var process = ChildProcess.Start(name, program, arguments, _folder.File(name + ".log"), Git.Environment);
        _processes.Add(process);
        await process.WaitUntilAsync(isReady, StartTimeout, cancellationToken);
    }

    // nginx runs as one foreground process and writes only to this server's folder, so it shares nothing with an
    // installed nginx.
    private string NginxConfiguration(string[] sockets) =>
        $$"""
            {{(Environment.IsPrivilegedProcess ? "user root;" : "")}}
            daemon off; master_process off; worker_processes 1;
            pid {{_folder.File("nginx.pid")}};
            error_log {{_folder.File("nginx.log")}} notice;
            events { worker_connections 256; }
            http {
              access_log {{_folder.File("access.log")}};
              client_max_body_size 0;
              client_body_temp_path {{_folder.CreateFolder("nginx-body")}};
              fastcgi_temp_path {{_folder.CreateFolder("nginx-fastcgi")}};
              proxy_temp_path {{_folder.CreateFolder("nginx-proxy")}};
              uwsgi_temp_path {{_folder.CreateFolder("nginx-uwsgi")}};
              scgi_temp_path {{_folder.CreateFolder("nginx-scgi")}};
              fastcgi_buffering off;
              upstream git { least_conn; {{string.Concat(sockets.Select(socket => $"server unix:{socket}; "))}}}
              server {
                listen {{ListenAddress}}:{{_httpsPort}} ssl;
                ssl_certificate {{_folder.File("server.crt")}};
                ssl_certificate_key {{_folder.File("server.key")}};
                location ~ ^/private(/.*)$ {
                  auth_basic "git"; auth_basic_user_file {{_folder.File("passwords")}};
                  fastcgi_param PATH_INFO $1;
                  include {{_folder.File("fastcgi.conf")}};
                  fastcgi_pass git;
                }
                location / {
                  fastcgi_param PATH_INFO $uri;
                  include {{_folder.File("fastcgi.conf")}};
                  fastcgi_pass git;
                }
              }
            }

            """;

    // An nginx block with its own fastcgi_param inherits no others, so both locations include this file.
    private string FastCgiParameters() =>
        $$"""
            fastcgi_param SCRIPT_FILENAME {{_dependencies.GitHttpBackend}};
            fastcgi_param GIT_PROJECT_ROOT {{Root}};
            fastcgi_param GIT_HTTP_EXPORT_ALL 1;
            fastcgi_param GIT_CONFIG_GLOBAL /dev/null;
            fastcgi_param GIT_CONFIG_NOSYSTEM 1;
            fastcgi_param QUERY_STRING $query_string;
            fastcgi_param REQUEST_METHOD $request_method;
            fastcgi_param CONTENT_TYPE $content_type;
            fastcgi_param CONTENT_LENGTH $content_length;
            fastcgi_param HTTP_CONTENT_ENCODING $http_content_encoding;
            fastcgi_param HTTP_GIT_PROTOCOL $http_git_protocol;
            fastcgi_param GIT_PROTOCOL $http_git_protocol;
            fastcgi_param REMOTE_ADDR $remote_addr;
            fastcgi_param REMOTE_USER $remote_user;

            """;
}
