using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>Configures the status that the reconciler sets on each commit of a source. Immutable.</summary>
public sealed record CommitStatusSpec
{
    /// <summary>The maximum length of a context and of a link, which is the limit of GitLab.</summary>
    public const int MaxTextLength = 255;

    public const string ApiUrlPattern = "^https://[A-Za-z0-9._-]+(:[0-9]{1,5})?(/[A-Za-z0-9._~-]+)*/?$";

    public const string ApiUrlHint =
        "must be an HTTPS URL such as https://git.example.com/api/v4, without credentials or a query";

    public const string ContextPattern = "^[A-Za-z0-9]([A-Za-z0-9 ._:/-]*[A-Za-z0-9])?$";

    public const string ContextHint =
        "must consist of letters and digits, with spaces, '.', '_', ':', '/' or '-' inside";

    public const string TargetUrlPattern =
        "^https?://([A-Za-z0-9._~:/?#!$&()*+,;=%-]|[{](commit|branch|namespace|source)[}])+$";

    public const string TargetUrlHint =
        "must be an HTTP or HTTPS URL whose only placeholders are {commit}, {branch}, {namespace} and {source}";

    [Required, Description("The software of the Git server. Use gitea for Forgejo.")]
    public GitProvider Provider { get; init; }

    [Required]
    [Description(
        "Secret with the API token in the key token, and optionally the CA certificates of the API in ca.crt. "
            + "It is read for every request. Without ca.crt, spec.trustedCertificates applies to an API on the host "
            + "of the repository."
    )]
    public ObjectRef SecretRef { get; init; } = new();

    [MaxLength(2048), RegularExpression(ApiUrlPattern, ErrorMessage = ApiUrlHint)]
    [Description(
        "Base URL of the API, such as https://git.example.com/api/v4. By default, it is derived from spec.url. "
            + "Set it if SSH has its own host name, if GitLab is installed under a path, or if the repository has an "
            + "http:// or git:// URL."
    )]
    public string? ApiUrl { get; init; }

    [MaxLength(MaxTextLength), RegularExpression(ContextPattern, ErrorMessage = ContextHint)]
    [Description(
        "Name of the status. Defaults to gitopskafka/NAMESPACE/NAME. If several Kubernetes clusters track one "
            + "repository, give each its own name."
    )]
    public string? Context { get; init; }

    [MaxLength(MaxTextLength), RegularExpression(TargetUrlPattern, ErrorMessage = TargetUrlHint)]
    [Description(
        "Link of the status. It can contain {commit}, {branch}, {namespace} and {source}. It replaces the link "
            + "to the console."
    )]
    public string? TargetUrl { get; init; }
}

public enum GitProvider
{
    [JsonStringEnumMemberName("github")]
    GitHub,

    [JsonStringEnumMemberName("gitlab")]
    GitLab,

    [JsonStringEnumMemberName("gitea")]
    Gitea,
}
