using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Ui.Hosting;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Ui.Access;

/// <summary>Checks whether a user may list a kind, and records the decision. Thread-safe.</summary>
internal sealed class GrantReviewer(
    IAccessReviewer reviewer,
    IOptions<ConsoleOptions> options,
    ConsoleMetrics metrics,
    TimeProvider time
)
{
    /// <summary>The API server adds this group to every user whom it has authenticated.</summary>
    private const string AuthenticatedGroup = "system:authenticated";

    /// <exception cref="KubernetesApiException">The review failed.</exception>
    public async ValueTask ReviewAsync(UserPermissions user, ReadGrant grant, CancellationToken cancellationToken)
    {
        var type = ResourceKinds.Get(grant.Kind).Type;
        var review = new AccessReview(user.Name, user.Groups.Add(AuthenticatedGroup), "list", type, grant.Namespace)
        {
            IsLocal = options.Value.LocalAccessReviews,
        };
        var sentAt = time.GetTimestamp();
        try
        {
            var isAllowed = await reviewer.IsAllowedAsync(review, cancellationToken);
            user.Decisions[grant] = new UserPermissions.Decision(isAllowed, sentAt);
            metrics.RecordReview(isAllowed ? "allowed" : "denied");
        }
        catch (KubernetesApiException)
        {
            metrics.RecordReview("error");
            throw;
        }
    }
}
