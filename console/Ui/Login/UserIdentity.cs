using System.Security.Claims;

namespace GitOpsKafka.Ui.Login;

/// <summary>A person who has logged in, with the names that RBAC bindings refer to. Immutable.</summary>
/// <param name="DisplayName">The name that the pages show. It grants nothing.</param>
/// <param name="Groups">Sorted, and without <c>system:authenticated</c>.</param>
/// <param name="ExpiresAt">When the ID token expires, which ends the session.</param>
internal sealed record UserIdentity(
    string Name,
    string DisplayName,
    ImmutableArray<string> Groups,
    DateTimeOffset ExpiresAt
)
{
    private const string NameClaim = "user";
    private const string DisplayNameClaim = "display";
    private const string GroupClaim = "group";
    private const string ExpiryClaim = "exp";

    /// <summary>Reads a principal that <see cref="ToPrincipal"/> has created.</summary>
    public static UserIdentity Of(ClaimsPrincipal principal) =>
        new(
            principal.FindFirstValue(NameClaim)!,
            principal.FindFirstValue(DisplayNameClaim)!,
            [.. principal.FindAll(GroupClaim).Select(group => group.Value)],
            DateTimeOffset.FromUnixTimeSeconds(
                long.Parse(principal.FindFirstValue(ExpiryClaim)!, CultureInfo.InvariantCulture)
            )
        );

    /// <summary>Returns a principal that has no other claims, so a token cannot supply one of these directly.</summary>
    public ClaimsPrincipal ToPrincipal()
    {
        Claim[] claims =
        [
            new(NameClaim, Name),
            new(DisplayNameClaim, DisplayName),
            new(ExpiryClaim, ExpiresAt.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture)),
            .. Groups.Select(group => new Claim(GroupClaim, group)),
        ];
        return new ClaimsPrincipal(new ClaimsIdentity(claims, "oidc", NameClaim, GroupClaim));
    }
}
