using GitOpsKafka.Queries.Access;
using GitOpsKafka.Ui.Login;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Ui.Access;

/// <summary>Resolves the viewer of a request from the user that <see cref="SessionGate"/> has admitted. Thread-safe.</summary>
internal sealed class RbacViewerResolver(PermissionCache permissions, TimeProvider time) : IViewerResolver
{
    /// <exception cref="AccessReviewException">The permissions are unknown.</exception>
    public async ValueTask<Viewer?> ResolveAsync(HttpContext context)
    {
        if (context.Features.Get<UserIdentity>() is not { } user || user.ExpiresAt <= time.GetUtcNow())
            return null;
        // A view uses the gate's result, which saves a second check. A live stream calls again and gets a current one.
        if (context.Features.Get<Viewer>() is { } admitted)
        {
            context.Features.Set<Viewer>(null);
            return admitted;
        }

        var grants = await permissions.GetGrantsAsync(user, context.RequestAborted);
        return new Viewer(grants) { Name = user.DisplayName, ExpiresAt = user.ExpiresAt };
    }
}
