using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Ui.Views;

/// <summary>A failed request. Its JSON is a problem document as defined in RFC 9457. Immutable.</summary>
public sealed record ViewError(int Status, string Title, string Detail)
{
    /// <summary>The response for a missing and for a hidden subject, which must be indistinguishable.</summary>
    public static ViewError NotFound { get; } =
        new(
            StatusCodes.Status404NotFound,
            "Not found",
            "This page does not exist, or you do not have permission to see it. "
                + "If the resource was deleted, the audit log has its history."
        );

    public static ViewError NotSignedIn { get; } =
        new(
            StatusCodes.Status401Unauthorized,
            "Not signed in",
            "Your session is missing or has expired. Sign in again."
        );

    /// <summary>The result of a logout. It is not a failure, but its page also has no data.</summary>
    public static ViewError SignedOut { get; } =
        new(StatusCodes.Status200OK, "Signed out", "You may still be signed in at your identity provider.");
}
