using System.Diagnostics;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

/// <summary>
/// Serves repositories with Git's HTTP backend (https://git-scm.com/docs/git-http-backend) behind Kestrel, with
/// optional TLS and authentication.
/// </summary>
internal sealed class GitServer : IDisposable
{
    private readonly WebApplication _application;
    private readonly string _root;
    private readonly string? _login;

    private GitServer(WebApplication application, string root, string? login) =>
        (_application, _root, _login) = (application, root, login);

    /// <summary>The number of requests received.</summary>
    public int RequestCount { get; private set; }

    /// <summary>The only credential that the server accepts, as Bitbucket Data Center does with a project's token.</summary>
    public string? BearerToken { get; set; }

    /// <summary>The location to which the server redirects the repository <c>moved.git</c>.</summary>
    public string MovedTo { get; set; } = "https://git.example.com/new.git";

    /// <summary>Handles fetch requests instead of Git. Git still serves the ref advertisement.</summary>
    public Func<HttpContext, Task>? OnFetch { get; set; }

    /// <summary>The delay before each of the ten chunks in which a fetch response is sent.</summary>
    public TimeSpan FetchPause { get; set; }

    /// <summary>Starts the server on a free loopback port.</summary>
    /// <param name="certificate">The server certificate, or null to serve without TLS.</param>
    /// <param name="login">The required credentials as <c>user:password</c>, or null to allow anonymous access.</param>
    public static async Task<GitServer> StartAsync(
        string root,
        X509Certificate2? certificate = null,
        string? login = null
    )
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen =>
                {
                    if (certificate is not null)
                        listen.UseHttps(certificate);
                }));
        var application = builder.Build();
        var server = new GitServer(application, root, login);
        application.Run(server.ServeAsync);
        await application.StartAsync();
        return server;
    }

    public string Url(string repository) =>
        new UriBuilder(new Uri(_application.Urls.Single())) { Host = "localhost", Path = repository }.Uri.ToString();

    public void Dispose() => ((IDisposable)_application).Dispose();

    private async Task ServeAsync(HttpContext context)
    {
        RequestCount++;
        if (context.Request.Path.StartsWithSegments("/moved.git", StringComparison.Ordinal))
        {
            context.Response.Redirect($"{MovedTo}/info/refs?service=git-upload-pack");
            return;
        }

        var required = _login is null ? null : "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes(_login));
        if (BearerToken is not null)
            required = $"Bearer {BearerToken}";
        if (required is not null && context.Request.Headers.Authorization != required)
        {
            context.Response.StatusCode = 401;
            context.Response.Headers.WWWAuthenticate = "Basic realm=\"git\"";
            return;
        }

        if (OnFetch is { } handleFetch && context.Request.Method == "POST")
        {
            await handleFetch(context);
            return;
        }

        using var backend = Process.Start(CreateBackendStartInfo(context.Request))!;
        await context.Request.Body.CopyToAsync(backend.StandardInput.BaseStream);
        backend.StandardInput.Close();
        using var cgiOutput = new MemoryStream();
        await backend.StandardOutput.BaseStream.CopyToAsync(cgiOutput);
        await WriteResponseAsync(
            context.Response,
            cgiOutput.ToArray(),
            context.Request.Method == "POST" ? FetchPause : TimeSpan.Zero
        );
    }

    private ProcessStartInfo CreateBackendStartInfo(HttpRequest request) =>
        new("git", "http-backend")
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["GIT_PROJECT_ROOT"] = _root,
                ["GIT_HTTP_EXPORT_ALL"] = "1",
                ["PATH_INFO"] = request.Path,
                ["QUERY_STRING"] = request.QueryString.ToString().TrimStart('?'),
                ["REQUEST_METHOD"] = request.Method,
                ["CONTENT_TYPE"] = request.ContentType ?? "",
                ["HTTP_CONTENT_ENCODING"] = request.Headers.ContentEncoding.ToString(),
                ["GIT_CONFIG_COUNT"] = "1",
                ["GIT_CONFIG_KEY_0"] = "safe.directory",
                ["GIT_CONFIG_VALUE_0"] = "*",
            },
        };

    // CGI output consists of headers, an empty line and the body.
    private static async Task WriteResponseAsync(HttpResponse response, byte[] cgiOutput, TimeSpan pause)
    {
        var headerEnd = cgiOutput.AsSpan().IndexOf("\r\n\r\n"u8);
        foreach (
            var header in Encoding
                .ASCII.GetString(cgiOutput, 0, headerEnd)
                .Split("\r\n")
                .Select(line => line.Split(": ", 2))
        )
        {
            if (header[0] == "Status")
                response.StatusCode = int.Parse(header[1].AsSpan(0, 3), CultureInfo.InvariantCulture);
            else
                response.Headers[header[0]] = header[1];
        }

        foreach (var chunk in cgiOutput.Skip(headerEnd + 4).Chunk((cgiOutput.Length / 10) + 1))
        {
            await Task.Delay(pause);
            await response.Body.WriteAsync(chunk);
        }
    }
}
