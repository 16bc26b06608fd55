using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>A Git repository that the reconciler tracks. Immutable.</summary>
[Description("A Git repository whose manifests GitOpsKafka applies.")]
public sealed record GitSource : Resource
{
    public const string KindName = "GitSource";

    [Required]
    public GitSourceSpec Spec { get; init; } = new();

    public GitSourceStatus? Status { get; init; }
}

public sealed record GitSourceSpec
{
    [Required, MaxLength(2048)]
    [RegularExpression(
        RepositoryUrls.Any,
        ErrorMessage = "must be a URL such as https://git.example.com/platform.git or "
            + "ssh://git@git.example.com/platform.git, without credentials"
    )]
    [Description(
        "The clone URL of the repository, for example https://git.example.com/platform.git, "
            + "ssh://git@git.example.com/platform.git or git@git.example.com:team/platform.git. It must not contain a "
            + "password or token. A user name in an HTTPS URL needs separate credentials, except for Azure DevOps and "
            + "Bitbucket. Repositories with SHA-256 object names are not supported."
    )]
    public string Url { get; init; } = "";

    [MinLength(1), MaxLength(250)]
    [Description("Branch to track, such as main. Defaults to the repository's default branch (HEAD).")]
    public string? Branch { get; init; }

    [MinLength(1), MaxLength(250)]
    [Description("Tag to track, such as production. It overrides branch. A tag that moves back is rejected.")]
    public string? Tag { get; init; }

    [MinLength(1), MaxLength(250)]
    [Description(
        "Semantic version range, such as 1.x. The tag with the highest version in the range is tracked. It overrides "
            + "tag and branch. A fallback to an older tag is rejected."
    )]
    public string? Semver { get; init; }

    [MinLength(1), MaxLength(64)]
    [Description("Full SHA of the commit to apply, for example to roll back. It overrides semver, tag and branch.")]
    public string? Commit { get; init; }

    [MaxLength(1024), Description("Directory that contains the manifests. Defaults to the repository root.")]
    public string? Path { get; init; }

    [MaxLength(63), RegularExpression(HelmSpec.NamespacePattern, ErrorMessage = HelmSpec.NamespaceHint)]
    [Description(
        "Namespace for resources that do not specify one. " + "If omitted, every resource must specify its namespace."
    )]
    public string? DefaultNamespace { get; init; }

    [Description("Configures the Helm charts under the path.")]
    public HelmSpec? Helm { get; init; }

    [DefaultValue("1m"), MinLength(2), MaxLength(16), Duration]
    [Description("Interval at which the branch is polled, such as 1m. A push webhook triggers an earlier fetch.")]
    public string Interval { get; init; } = "1m";

    [Description(
        "Secret with the Git credentials: username and password, or token, for HTTPS; ssh-privatekey and "
            + "known_hosts for SSH. Omit it for a public HTTPS repository. For a Bitbucket Cloud token, the "
            + "reconciler chooses the required user name."
    )]
    public ObjectRef? Credentials { get; init; }

    [Description("CA certificates to trust for this repository instead of the default CAs, in PEM format.")]
    public SecretValue? TrustedCertificates { get; init; }

    [Description(
        "Trusted signing keys, as an ssh-keygen allowed signers file or as ASCII-armored OpenPGP public keys. A "
            + "commit that is not signed by one of these keys is rejected. For a tracked tag, the tag must be signed "
            + "instead. If omitted, signatures are not verified. "
            + "Ed25519, ECDSA, RSA and FIDO keys and certificates are supported, but DSA keys and SHA-1 signatures "
            + "are not."
    )]
    public SecretValue? Signers { get; init; }

    [DefaultValue(true), Description("If true, resources are deleted when their manifests are removed from Git.")]
    public bool Prune { get; init; } = true;

    [DefaultValue(10), Range(0, 100_000)]
    [Description(
        "Maximum number of resources that one commit can delete. KafkaUsers do not count, and the limit does not "
            + "block their deletion. If a commit exceeds the limit, its other deletions are blocked until you approve them."
    )]
    public int MaximumDeletes { get; init; } = 10;

    [DefaultValue(true)]
    [Description("If true, changes made outside Git (drift) are reverted. If false, they are only reported.")]
    public bool RestoreDrift { get; init; } = true;

    [DefaultValue(false), Description("If true, the repository is still fetched, but no changes are applied.")]
    public bool Suspend { get; init; }

    [Description("Reports the result of each commit as a commit status on GitHub, GitLab, Gitea or Forgejo.")]
    public CommitStatusSpec? CommitStatus { get; init; }

    [Description("Sends rejected commits, failures, blocked changes and drift to a webhook.")]
    public NotificationSpec? Notifications { get; init; }
}

public sealed record GitSourceStatus : ResourceStatus
{
    [Description(DefaultsRecord.FieldDescription)]
    public string? AppliedDefaults { get; init; }

    [Description("The latest commit that was fetched.")]
    public string? Head { get; init; }

    [Description("The last branch from which a commit became active, or HEAD if that was detached.")]
    public string? Branch { get; init; }

    [Description("The tag of the active commit. Absent if the commit was not read from a tag.")]
    public string? Tag { get; init; }

    [Description("The committer date of the active commit. Absent if the source tracks a branch.")]
    public DateTimeOffset? CommittedAt { get; init; }

    [Description("A number that increases with each new active commit. Absent if the source tracks a branch.")]
    public long? Sequence { get; init; }

    [Description("The latest commit that was applied completely, with no change pending or blocked.")]
    public string? AppliedCommit { get; init; }

    [Description(
        "Time of the last successful fetch, updated only when another status field changes. "
            + "If fetching fails, it shows when the repository was last reachable."
    )]
    public DateTimeOffset? LastReadAt { get; init; }

    [Description("The result of the last request to reconcile this source immediately.")]
    public HandledRequest? LastHandledRequest { get; init; }

    [Description("Opaque tokens of the irreversible updates that workers are about to apply and that Git still has.")]
    public string? ConfirmedUpdates { get; init; }

    [Description(
        "The resources that the active commit declares and that do not exist, in at most 100 groups. "
            + "A resource that is still being created is not listed."
    )]
    public IReadOnlyList<MissingResources>? Missing { get; init; }

    [Description("Number of all missing resources, including those that are not listed. Absent if there is none.")]
    public int? MissingCount { get; init; }
}
