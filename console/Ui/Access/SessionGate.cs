using GitOpsKafka.Queries.Access;
using GitOpsKafka.Ui.Login;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Ui.Access;

/// <summary>
/// Admits a request only if its user has signed in and may read something, and cancels it when the session expires. It
/// covers every route that does not allow anonymous access, so a new route needs no further step. Thread-safe.
/// </summary>
internal sealed class SessionGate(RbacViewerResolver viewers, ViewResponder responder, TimeProvider time)
{
    /// <summary>Timers accept at most 49 days. A live stream reconnects after this time.</summary>
    private static readonly TimeSpan MaxRequestDuration = TimeSpan.FromDays(1);

    private static readonly ViewError PermissionsUnknown = new(
        StatusCodes.Status503ServiceUnavailable,
        "Cannot check your permissions",
        "The Kubernetes API server did not confirm what you may see. Reload the page. If it fails again, read the "
            + "log of the console."
    );

    public async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        if (context.GetEndpoint()?.Metadata.GetMetadata<IAllowAnonymous>() is not null)
        {
            await next(context);
            return;
        }

        var user = await AuthenticateAsync(context);
        var remaining = user is null ? TimeSpan.Zero : user.ExpiresAt - time.GetUtcNow();
        if (user is null || remaining <= TimeSpan.Zero)
        {
            await ChallengeAsync(context);
            return;
        }

        var disconnected = context.RequestAborted;
        using var expiry = new CancellationTokenSource(
            remaining < MaxRequestDuration ? remaining : MaxRequestDuration,
            time
        );
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(disconnected, expiry.Token);
        context.Features.Set(user);
        context.RequestAborted = ended.Token;
        ViewError? error = null;
        Viewer? viewer = null;
        try
        {
            viewer = await viewers.ResolveAsync(context);
            context.Features.Set(viewer);
            if (viewer is { CanReadAnything: true })
                await next(context);
            else
                error = viewer is null ? ViewError.NotSignedIn : NoPermissions(user);
        }
        catch (AccessReviewException)
        {
            error = PermissionsUnknown;
        }
        catch (OperationCanceledException) when (expiry.IsCancellationRequested)
        {
            error = ViewError.NotSignedIn;
        }
        finally
        {
            context.RequestAborted = disconnected;
        }

        if (error is not null && !context.Response.HasStarted)
            await responder.WriteErrorAsync(context, viewer, error);
    }

    private static async Task<UserIdentity?> AuthenticateAsync(HttpContext context)
    {
        var hasBearerToken = context
            .Request.Headers.Authorization.ToString()
            .StartsWith("Bearer ", StringComparison.OrdinalIgnoreCase);
        var scheme =
            hasBearerToken && IsApi(context.Request) ? LoginServices.BearerScheme : LoginServices.SessionScheme;
        var result = await context.AuthenticateAsync(scheme);
        return result.Succeeded ? UserIdentity.Of(result.Principal) : null;
    }

    /// <summary>Redirects a browser to the login. A script cannot follow that redirect, so it gets status 401.</summary>
    private Task ChallengeAsync(HttpContext context)
    {
        var request = context.Request;
        if (IsApi(request) || request.Headers["Sec-Fetch-Mode"].ToString() is not ("" or "navigate"))
        {
            context.Response.Headers.WWWAuthenticate = "Bearer";
            return responder.WriteErrorAsync(context, viewer: null, ViewError.NotSignedIn);
        }

        // The URL is absolute, because the login sets cookies that must belong to the host of the callback.
        var target = request.Path.ToUriComponent() + request.QueryString.ToUriComponent();
        var login = Links.With(LoginRoutes.Login, (LoginRoutes.ReturnParameter, target));
        context.Response.Redirect($"{request.Scheme}://{request.Host}{login}");
        return Task.CompletedTask;
    }

    private static bool IsApi(HttpRequest request) =>
        request.Path.StartsWithSegments(Links.Api, StringComparison.OrdinalIgnoreCase);

    private static ViewError NoPermissions(UserIdentity user)
    {
        const int MaxShownGroups = 20;
        var shown = string.Join(", ", user.Groups.Take(MaxShownGroups));
        var groups = user.Groups.Length switch
        {
            0 => "no groups",
            <= MaxShownGroups => $"the groups {shown}",
            _ => $"the groups {shown} and others",
        };
        return new ViewError(
            StatusCodes.Status403Forbidden,
            "Nothing to show",
            $"You are signed in as the user {user.Name} with {groups}. There are no GitOpsKafka resources that you may "
                + "list. Ask an administrator to bind the ClusterRole view or gitopskafka-view to you in a namespace."
        );
    }
}
