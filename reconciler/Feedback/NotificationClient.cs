using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>Posts notifications to a webhook. Thread-safe.</summary>
/// <param name="readUrl">Reads the URL. It is called for every attempt, so a rotated URL takes effect.</param>
internal sealed class NotificationClient(
    NotificationFormat format,
    Func<CancellationToken, Task<FeedbackSecret>> readUrl,
    FeedbackHttp http,
    ConsoleLinks? links = null
)
{
    /// <exception cref="DeliveryException">The webhook did not accept the notification.</exception>
    public async Task SendAsync(Notification notification, CancellationToken cancellationToken)
    {
        var secret = await readUrl(cancellationToken);
        if (!Uri.TryCreate(secret.Value, UriKind.Absolute, out var url) || url.UserInfo.Length > 0)
            throw new DeliveryException("the webhook URL is not an https:// URL without a user name; correct it");
        using var request = new HttpRequestMessage(HttpMethod.Post, url);
        request.Content = FeedbackHttp.ToContent(
            format == NotificationFormat.Slack
                ? NotificationBodies.ToSlack(notification, links)
                : NotificationBodies.ToJson(notification, links)
        );
        (await http.SendAsync(request, secret.Trust, cancellationToken)).EnsureSuccess();
    }
}
