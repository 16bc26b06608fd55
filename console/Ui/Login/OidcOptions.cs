namespace GitOpsKafka.Ui.Login;

/// <summary>Configures the login. The claims and prefixes work like the <c>--oidc-*</c> flags of kube-apiserver.</summary>
internal sealed class OidcOptions
{
    public const string Section = "Oidc";

    /// <summary>The <c>https://</c> URL of the OIDC provider, exactly as in the <c>iss</c> claim. Required.</summary>
    public string IssuerUrl { get; set; } = "";

    /// <summary>The client id of the console, which must be an audience of each ID token. Required.</summary>
    public string ClientId { get; set; } = "";

    /// <summary>
    /// Path to the client secret, which is read for each login. If it is not set, the console is a public client.
    /// </summary>
    public string? ClientSecretFile { get; set; }

    /// <summary>
    /// How the console sends the client secret: <c>client_secret_post</c> or <c>client_secret_basic</c>. If it is not
    /// set, the console uses the first, unless the provider's discovery document lists only the second.
    /// </summary>
    public string? ClientAuthMethod { get; set; }

    /// <summary>The PEM-encoded CA certificates of the provider. They replace the public CAs.</summary>
    public string? CaCertificate { get; set; }

    /// <summary>The scopes to request, separated by spaces. The console always requests <c>openid</c>.</summary>
    public string Scopes { get; set; } = "openid email profile";

    /// <summary>
    /// The claim with the user name. If it is <c>email</c>, the claim <c>email_verified</c> must be true or absent.
    /// </summary>
    public string UsernameClaim { get; set; } = "sub";

    /// <summary>
    /// The prefix of user names, or <c>-</c> for none. If it is not set, it is the issuer URL followed by <c>#</c>,
    /// unless the claim is <c>email</c>.
    /// </summary>
    public string? UsernamePrefix { get; set; }

    /// <summary>The claim with a group or a list of groups. If it is not set, users have no groups.</summary>
    public string? GroupsClaim { get; set; }

    /// <summary>The prefix of groups.</summary>
    public string? GroupsPrefix { get; set; }

    /// <summary>
    /// A regular expression that selects the groups to keep, before the prefix is added. Use it if users have too many
    /// groups for a cookie.
    /// </summary>
    public string? GroupsPattern { get; set; }

    /// <summary>The claims that a token must have, with their string values.</summary>
    public Dictionary<string, string> RequiredClaims { get; set; } = [];
}
