using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Capture.Monitoring;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>Serves the routes that need the token. An error response is plain text. Thread-safe.</summary>
internal sealed class JobEndpoints(
    JobContext context,
    JobService service,
    CaptureMetrics metrics,
    IHostApplicationLifetime lifetime
)
{
    /// <summary>Every checkpoint stores the commit and the latest requests.</summary>
    private const int MaxValueLength = 1024;

    /// <summary>Serves <see cref="BackupJob.SyncRoute"/>.</summary>
    public Task<IResult> SyncAsync(HttpRequest http) =>
        ServeAsync<SyncRequest>(http, request => Task.FromResult(Sync(request)));

    /// <summary>Serves <see cref="CopyRequest.Route"/>.</summary>
    public Task<IResult> CopyAsync(HttpRequest http) =>
        ServeAsync<CopyRequest>(http, request => CopyAsync(request, http.HttpContext.RequestAborted));

    private IResult Sync(SyncRequest request)
    {
        if (service.Job is not { } job)
            return Error(StatusCodes.Status409Conflict, $"This is shard {context.Shard}. Send the request to shard 0.");
        if (request.Commit?.Length > MaxValueLength || request.CheckpointRequest?.Length > MaxValueLength)
            return Error(StatusCodes.Status400BadRequest, $"A value can have at most {MaxValueLength} characters.");
        context.UpdateLimits(request.External);
        return Results.Json(job.Sync(request), JobFile.Json);
    }

    private async Task<IResult> CopyAsync(CopyRequest request, CancellationToken requestAborted)
    {
        if (service.Copier is not { } copier)
            return Error(StatusCodes.Status409Conflict, "This pod runs a restore.");
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(
            requestAborted,
            lifetime.ApplicationStopping
        );
        try
        {
            var repository = await context.Storage.OpenAsync(linked.Token);
            return Results.Json(await copier.CopyAsync(repository, request, linked.Token), JobFile.Json);
        }
        catch (BackupException failure)
        {
            metrics.CountFault(failure.Reason);
            context.Logger.CopyFailed(request.Sequence, failure.Reason, failure.Message);
            return Error(StatusCodes.Status503ServiceUnavailable, failure.Message);
        }
        catch (OperationCanceledException) when (linked.IsCancellationRequested)
        {
            return Error(StatusCodes.Status503ServiceUnavailable, "The pod is shutting down.");
        }
    }

    /// <summary>Checks the token before it reads the body.</summary>
    private async Task<IResult> ServeAsync<T>(HttpRequest http, Func<T, Task<IResult>> serve)
        where T : class
    {
        if (Authenticate(http) is { } rejection)
            return rejection;
        T? request;
        try
        {
            request = await JsonSerializer.DeserializeAsync<T>(
                http.Body,
                JobFile.Json,
                http.HttpContext.RequestAborted
            );
        }
        catch (JsonException failure)
        {
            return Error(StatusCodes.Status400BadRequest, $"The body is invalid: {failure.Message}");
        }

        return request is null
            ? Error(StatusCodes.Status400BadRequest, "The body must be a JSON object.")
            : await serve(request);
    }

    /// <returns>Null if the request has the token.</returns>
    private IResult? Authenticate(HttpRequest http)
    {
        if (!http.IsHttps)
            return Error(StatusCodes.Status403Forbidden, "This route requires HTTPS.");
        try
        {
            if (context.Token.Accepts(http.Headers.Authorization.ToString()))
                return null;
            http.HttpContext.Response.Headers.WWWAuthenticate = "Bearer";
            return Error(StatusCodes.Status401Unauthorized, "The bearer token is missing or wrong.");
        }
        catch (IOException failure)
        {
            context.Logger.TokenUnreadable(failure.Message);
            return Error(StatusCodes.Status503ServiceUnavailable, "The pod cannot read its token. See its log.");
        }
    }

    private static IResult Error(int status, string message) => Results.Text(message, statusCode: status);
}
