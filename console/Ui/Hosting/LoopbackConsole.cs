using System.Buffers.Text;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>
/// Serves the console on 127.0.0.1 to the user who started it. That user sees everything that the process can read.
/// Thread-safe.
/// </summary>
public sealed class LoopbackConsole : IAsyncDisposable
{
    private const int TokenBytes = 32;

    private readonly WebApplication _application;

    private LoopbackConsole(WebApplication application, string? token)
    {
        _application = application;
        Url = new Uri(application.Urls.Single());
        LoginUrl = token is null ? Url : new Uri(Url, Links.With("/", (LoopbackGate.TokenParameter, token)));
    }

    public Uri Url { get; }

    /// <summary>The URL to open in a browser. It contains the token, if one is required.</summary>
    public Uri LoginUrl { get; }

    public IServiceProvider Services => _application.Services;

    /// <summary>Starts the server and the hosted services.</summary>
    /// <param name="port">0 selects a free port.</param>
    /// <param name="requiresToken">
    /// Whether requests need a random token. Without it, every user of this machine can read the pages.
    /// </param>
    /// <param name="addServices">Registers the data sources, after the services of the pages.</param>
    /// <exception cref="CommandException">The port is in use.</exception>
    public static async Task<LoopbackConsole> StartAsync(
        int port,
        bool requiresToken,
        Action<IServiceCollection> addServices,
        CancellationToken cancellationToken
    )
    {
        var token = requiresToken ? Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(TokenBytes)) : null;
        // This builder reads no configuration, so no variable or file can add a listener on another address.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.AddServerHeader = false;
                kestrel.Listen(IPAddress.Loopback, port);
            });
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(5));
        builder.Services.AddSingleton<IHostLifetime, CallerLifetime>();
        builder.Services.AddSingleton<IViewerResolver, UnrestrictedViewerResolver>();
        builder.Services.AddUi();
        addServices(builder.Services);
        builder.Services.TryAddSingleton(TimeProvider.System);

        var application = builder.Build();
        try
        {
            var gate = new LoopbackGate(token, application.Services.GetRequiredService<ViewResponder>());
            application.UseSecurityHeaders();
            application.UseReadOnlyRequests();
            application.UseRouting();
            application.Use(gate.InvokeAsync);
            application.MapUi();
            await application.StartAsync(cancellationToken);
            return new LoopbackConsole(application, token);
        }
        catch (Exception failure)
        {
            await StopAsync(application);
            if (failure is not (IOException or SocketException))
                throw;
            var reason = failure.GetBaseException().Message;
            throw new CommandException($"cannot listen on port {port}: {reason}; choose another with --port", failure);
        }
    }

    /// <summary>Completes when the token is canceled, or when a hosted service has failed.</summary>
    public Task WaitForShutdownAsync(CancellationToken cancellationToken) =>
        _application.WaitForShutdownAsync(cancellationToken);

    public async ValueTask DisposeAsync() => await StopAsync(_application);

    private static async Task StopAsync(WebApplication application)
    {
        await using (application)
            await application.StopAsync(CancellationToken.None);
    }

    /// <summary>Leaves Ctrl+C and SIGTERM to the command that started the console.</summary>
    private sealed class CallerLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
