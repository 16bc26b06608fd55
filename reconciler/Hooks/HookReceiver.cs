using System.Buffers;
using System.Diagnostics;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>
/// Receives push notifications and triggers a poll of the sources that track the repository. A notification is only a
/// trigger: all content is read from the repository itself. Responds with 202 if it triggered a poll or ignored another
/// branch, 200 for a duplicate delivery, 401 without valid credentials, 413 for a body that is too large, 408 for a
/// body that is too slow, and 503 while the secret cannot be read or a standby cannot reach the leader. Thread-safe.
/// </summary>
/// <param name="leadership">Null if the host has no leader election.</param>
/// <param name="relay">Null if the host has no leader election.</param>
internal sealed class HookReceiver(
    IOptions<HookOptions> options,
    WakeUpSignal wakeUp,
    TrackedSources sources,
    TimeProvider time,
    ILogger<HookReceiver> logger,
    Leadership? leadership = null,
    PushRelay? relay = null
)
{
    private const string WrongSecret =
        "the signature or token is invalid: check that both sides have the same secret and the correct time";

    private readonly DeliveryCache _deliveries = new(
        options.Value.DeduplicationWindow,
        options.Value.MaxDeliveryIds,
        time
    );

    public async Task<IResult> ReceiveAsync(HttpContext context)
    {
        // A sender without credentials, or with a wrong token, is rejected before the body is read.
        var headers = context.Request.Headers;
        if (HookCredentials.Find(headers) is not { } credentials)
            return RespondToAnonymous(context);
        if (ReadSecret() is not { } secret)
            return Results.Text(
                "the request cannot be verified because the webhook secret is unavailable\n",
                statusCode: StatusCodes.Status503ServiceUnavailable
            );
        var hasToken = credentials.TokenMatches(secret);
        if (!hasToken && !credentials.HasSignature)
            return Reject(context, StatusCodes.Status401Unauthorized, WrongSecret);
        var limits = options.Value;
        using var deadline = new CancellationTokenSource(limits.ReadTimeout, time);
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, deadline.Token);
        byte[]? body;
        try
        {
            body = await ReadBodyAsync(context.Request, limits.MaxBodyBytes, reading.Token);
        }
        catch (OperationCanceledException)
            when (deadline.IsCancellationRequested && !context.RequestAborted.IsCancellationRequested)
        {
            var problem = $"the body did not arrive within {limits.ReadTimeout.TotalSeconds:0.#} s";
            return Reject(context, StatusCodes.Status408RequestTimeout, problem);
        }

        if (body is null)
            return Reject(
                context,
                StatusCodes.Status413PayloadTooLarge,
                $"the body is larger than {limits.MaxBodyBytes} bytes"
            );
        return hasToken || credentials.SignatureMatches(body, secret, time.GetUtcNow())
            ? await AcceptAsync(headers, body)
            : Reject(context, StatusCodes.Status401Unauthorized, WrongSecret);
    }

    /// <returns>Null if the body is larger than the limit.</returns>
    private static async Task<byte[]?> ReadBodyAsync(
        HttpRequest request,
        int maxBytes,
        CancellationToken cancellationToken
    )
    {
        if (request.ContentLength > maxBytes)
            return null;
        var result = await request.BodyReader.ReadAtLeastAsync(maxBytes + 1, cancellationToken);
        var body = result.Buffer.Length > maxBytes ? null : result.Buffer.ToArray();
        // Otherwise the server considers the read unfinished and drops the connection.
        request.BodyReader.AdvanceTo(result.Buffer.End);
        return body;
    }

    private IResult RespondToAnonymous(HttpContext context)
    {
        // Some versions of Bitbucket Data Center do not sign "Test connection". The response triggers nothing.
        if (context.Request.Headers["X-Event-Key"] == "diagnostics:ping")
            return Ignore(
                StatusCodes.Status200OK,
                "reachable; the secret was not checked because the test is unsigned",
                null
            );
        return Reject(
            context,
            StatusCodes.Status401Unauthorized,
            $"credentials are missing or malformed: {HookCredentials.Expected}"
        );
    }

    private async Task<IResult> AcceptAsync(IHeaderDictionary headers, ReadOnlyMemory<byte> body)
    {
        var push = PushEvent.Read(body);
        var identity = Delivery.Find(headers, push, body.Span);
        var deliveryId = identity?.Id;
        if (identity is not null && !_deliveries.Add(identity.Key))
            return Ignore(StatusCodes.Status200OK, "already seen", deliveryId);
        // Only a verified push gets a span, so a sender without the secret cannot fill the collector.
        using var span = Spans.Start("push", ActivityKind.Server);
        if (leadership is { IsStandby: true } && relay is not null)
            return await RelayAsync(relay, span?.Id, identity);
        var trackers = sources.All.ToList();
        var targets = PushTargets.Find(trackers, source => source.Current?.Commit, push);
        if (trackers.Count == 0)
        {
            // No source is tracked yet, so the signal is kept for the first poll.
            wakeUp.Signal();
        }
        else if (targets.Count == 0)
        {
            span?.DiscardIfIdle();
            return Ignore(StatusCodes.Status202Accepted, "ignored: another branch", deliveryId);
        }

        targets.ForEach(source => source.NotifyPush(span?.Context ?? default));
        logger.HookAccepted(deliveryId ?? "(no id)");
        return Results.Text("accepted\n", statusCode: StatusCodes.Status202Accepted);
    }

    private async Task<IResult> RelayAsync(PushRelay toLeader, string? traceParent, Delivery? delivery)
    {
        try
        {
            // The push is passed on even if the sender disconnects. The API client has its own timeout.
            await toLeader.SendAsync(traceParent, CancellationToken.None);
        }
        catch (KubernetesApiException failure)
        {
            if (delivery is not null)
                _deliveries.Remove(delivery.Key);
            Activity.Current?.Fail(nameof(KubernetesApiException));
            logger.HookRelayFailed(failure.Message);
            return Results.Text(
                "this replica is a standby and cannot notify the leader; send the request again\n",
                statusCode: StatusCodes.Status503ServiceUnavailable
            );
        }

        logger.HookRelayed(delivery?.Id ?? "(no id)");
        return Results.Text("accepted\n", statusCode: StatusCodes.Status202Accepted);
    }

    private IResult Ignore(int status, string reason, string? deliveryId)
    {
        logger.HookIgnored(reason, deliveryId ?? "(no id)");
        return Results.Text(reason + "\n", statusCode: status);
    }

    private IResult Reject(HttpContext context, int status, string problem)
    {
        logger.HookRejected(context.Connection.RemoteIpAddress?.ToString() ?? "an unknown address", problem);
        return Results.Text(problem + "\n", statusCode: status);
    }

    private byte[]? ReadSecret()
    {
        try
        {
            return HookSecret.Read(options.Value.SecretFile);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            logger.HookSecretUnusable(options.Value.SecretFile, failure.Message);
            return null;
        }
    }
}
