using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Ui.Live;

/// <summary>
/// Serves the server-sent events that make an open page fetch itself again. An event carries no data, so the stream
/// cannot reveal more than the pages do. Thread-safe.
/// </summary>
internal sealed class LiveStream(
    LiveUpdates updates,
    IViewerResolver viewers,
    ViewResponder responder,
    IHostApplicationLifetime lifetime,
    TimeProvider time
)
{
    /// <summary>The shortest time between two events. Changes within it are coalesced.</summary>
    public static readonly TimeSpan MinimumInterval = TimeSpan.FromSeconds(1);

    /// <summary>How often an idle stream sends a comment. Proxies commonly close a connection after 30 s.</summary>
    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(15);

    /// <summary>Streams until the client disconnects, the session ends or the host stops.</summary>
    public async Task RunAsync(HttpContext context)
    {
        var viewer = await ResolveAsync(context);
        if (viewer is null)
        {
            await responder.WriteErrorAsync(context, null, ViewError.NotSignedIn);
            return;
        }

        context.Response.ContentType = "text/event-stream";
        context.Response.Headers.CacheControl = "no-store";
        // Without this header, nginx buffers the events.
        context.Response.Headers["X-Accel-Buffering"] = "no";
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(
            context.RequestAborted,
            lifetime.ApplicationStopping
        );
        try
        {
            await StreamAsync(context, viewer, stop.Token);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // This is the normal end of a stream.
        }
    }

    private async Task StreamAsync(HttpContext context, Viewer viewer, CancellationToken cancellationToken)
    {
        var version = updates.Version;
        await SendAsync(context, "retry: 2000\n\n", cancellationToken);
        while (true)
        {
            await WaitAsync(viewer, version, cancellationToken);
            // The session can end, and permissions can be revoked, while the stream is open.
            if (await ResolveAsync(context) is not { } current)
                return;
            viewer = current;
            if (!updates.HasChanged(viewer, version))
            {
                await SendAsync(context, ": idle\n\n", cancellationToken);
                continue;
            }

            version = updates.Version;
            await SendAsync(context, "event: change\ndata:\n\n", cancellationToken);
            await Task.Delay(MinimumInterval, time, cancellationToken);
        }
    }

    /// <summary>Waits until something changes, a heartbeat is due or the session expires.</summary>
    private async Task WaitAsync(Viewer viewer, long version, CancellationToken cancellationToken)
    {
        var remaining = viewer.ExpiresAt - time.GetUtcNow() ?? HeartbeatInterval;
        if (remaining <= TimeSpan.Zero)
            return;
        using var timeout = new CancellationTokenSource(
            remaining < HeartbeatInterval ? remaining : HeartbeatInterval,
            time
        );
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            await updates.WaitAsync(viewer, version, either.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The caller sends a heartbeat, or ends the stream of an expired session.
        }
    }

    private async Task<Viewer?> ResolveAsync(HttpContext context)
    {
        var viewer = await viewers.ResolveAsync(context);
        return viewer?.ExpiresAt <= time.GetUtcNow() ? null : viewer;
    }

    private static async Task SendAsync(HttpContext context, string text, CancellationToken cancellationToken)
    {
        await context.Response.WriteAsync(text, cancellationToken);
        await context.Response.Body.FlushAsync(cancellationToken);
    }
}
