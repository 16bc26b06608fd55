using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Configures which repository is tracked, and how. <see cref="GitSourceConsistencyValidator"/> validates combinations
/// of options at startup.
/// </summary>
public sealed class GitSourceOptions
{
    public const string Section = "Git";

    /// <summary>The URL of the repository.</summary>
    /// <value>
    /// <c>https://</c>, <c>ssh://user@host/path</c>, <c>user@host:path</c>, <c>http://</c> and <c>git://</c> (both
    /// unauthenticated), <c>file://</c>, or a local path. It must not contain credentials.
    /// </value>
    [Required]
    public string Url { get; set; } = "";

    /// <summary>The branch to track.</summary>
    /// <value>
    /// A short name, such as <c>main</c>. The default is the branch that the repository's HEAD points to.
    /// </value>
    [MaxLength(250)]
    public string? Branch { get; set; }

    /// <summary>The tag to track. It overrides the branch.</summary>
    /// <value>A short name, such as <c>production</c>.</value>
    [MaxLength(250)]
    public string? Tag { get; set; }

    /// <summary>The semantic version range whose highest tag is tracked. It overrides the tag and the branch.</summary>
    /// <value>A range such as <c>1.x</c>.</value>
    [MaxLength(250)]
    public string? Semver { get; set; }

    /// <summary>The commit to apply, for example to roll back. It overrides the range, tag and branch.</summary>
    /// <value>A full SHA.</value>
    public string? Commit { get; set; }

    /// <summary>The folder that holds the manifests.</summary>
    /// <value>Relative to the root of the repository; the default is the root.</value>
    [MaxLength(1024)]
    public string Path { get; set; } = "";

    /// <summary>The namespace of resources that do not set one.</summary>
    /// <value>By default, every resource must set its namespace.</value>
    public string? DefaultNamespace { get; set; }

    /// <summary>Configures the charts under <see cref="Path"/>.</summary>
    public HelmOptions Helm { get; set; } = new();

    /// <summary>The folders that are searched for <c>kustomize</c> and <c>helm</c>.</summary>
    /// <value>In the format of PATH. The default is the PATH of the process.</value>
    public string? ToolPath { get; set; }

    /// <summary>The time limit for one run of Kustomize or Helm.</summary>
    /// <value>The default is 30 seconds; 1 second to 1 hour.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan RenderTimeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>The memory limit for one run of Kustomize or Helm, in bytes. It is enforced only on Linux.</summary>
    /// <value>The default is 256 MiB.</value>
    [Range(32L << 20, 64L << 30)]
    public long MaxRenderMemoryBytes { get; set; } = 256L << 20;

    /// <summary>The name of the source, as in <c>GitSource/gitopskafka/platform</c>.</summary>
    /// <value>The default is the last segment of the URL.</value>
    [RegularExpression(
        "^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$",
        ErrorMessage = "Name must consist of at most 63 lowercase letters, digits, '-' and '.'"
    )]
    public string? Name { get; set; }

    /// <summary>The namespace of the source.</summary>
    /// <value>The default is <c>gitopskafka</c>.</value>
    [Required]
    [RegularExpression(
        "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$",
        ErrorMessage = "Namespace must consist of at most 63 lowercase letters, digits and '-'"
    )]
    public string Namespace { get; set; } = "gitopskafka";

    /// <summary>The time between two polls of the branch, unless a Git webhook triggers one earlier.</summary>
    /// <value>The default is 60 seconds; 1 second to 1 day.</value>
    [DurationRange("1s", "1d")]
    public TimeSpan PollInterval { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>How long the server may send no data. A transfer that makes progress can take longer.</summary>
    /// <value>The default is 60 seconds; 1 second to 1 hour.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>How many commits of history a new local copy fetches from a server.</summary>
    /// <value>The default is 100, the number of commits that are searched for a valid revision. 0 fetches all.</value>
    [Range(0, 1_000_000)]
    public int FetchDepth { get; set; } = 100;

    /// <summary>
    /// The folder for the local copy. It is safe to delete at any time, because the copy is recreated.
    /// </summary>
    /// <value>The default is <c>gitopskafka/git</c> in the temporary folder.</value>
    [Required]
    public string CacheDirectory { get; set; } =
        System.IO.Path.Combine(System.IO.Path.GetTempPath(), "gitopskafka", "git");

    /// <summary>
    /// The file with the CA certificates that this source trusts instead of the system's trust store.
    /// </summary>
    /// <value>A PEM file, read again for every poll. The default is the system's trust store.</value>
    public string? CaFile { get; set; }

    /// <summary>The user name for HTTPS.</summary>
    /// <value>With a token, the default is <c>git</c>, which GitHub, GitLab and Gitea accept.</value>
    public string? Username { get; set; }

    /// <summary>The file with the user name for HTTPS.</summary>
    public string? UsernameFile { get; set; }

    /// <summary>The file with the password for HTTPS. It is read again for every poll.</summary>
    public string? PasswordFile { get; set; }

    /// <summary>The file with the token for HTTPS. It is read again for every poll.</summary>
    public string? TokenFile { get; set; }

    /// <summary>
    /// The file with the SSH private key, which must not have a passphrase. It is read again for every poll.
    /// </summary>
    public string? SshKeyFile { get; set; }

    /// <summary>The file with the SSH host keys. It is read again for every poll.</summary>
    /// <value>Lines in the output format of ssh-keyscan.</value>
    public string? KnownHostsFile { get; set; }

    /// <summary>The file with the keys that may sign commits. A commit that none of them signed is rejected.</summary>
    /// <value>
    /// Lines in the allowed signers format of ssh-keygen, and ASCII-armored OpenPGP keys. The file is read again for
    /// every poll. By default, signatures are not verified.
    /// </value>
    public string? SignersFile { get; set; }

    /// <summary>The maximum number of manifest files under the path.</summary>
    /// <value>The default is 20,000.</value>
    [Range(1, 1_000_000)]
    public int MaxFiles { get; set; } = 20_000;

    /// <summary>The maximum size of one manifest file, in bytes.</summary>
    /// <value>The default is 32 MiB.</value>
    [Range(1, 256L << 20)]
    public long MaxFileBytes { get; set; } = 32L << 20;

    /// <summary>
    /// The maximum total size of the manifest files, in bytes. Parsed manifests need several times as much memory,
    /// which all sources share.
    /// </summary>
    /// <value>The default is 32 MiB, which is about 100,000 topics.</value>
    [Range(1, 4L << 30)]
    public long MaxTotalBytes { get; set; } = 32L << 20;

    /// <summary>The maximum size of one fetch, in bytes.</summary>
    /// <value>The default is 1 GiB.</value>
    [Range(1, 64L << 30)]
    public long MaxFetchBytes { get; set; } = 1L << 30;

    /// <summary>
    /// Whether HEAD may switch to a branch that lacks the active commit. Only the simulated demo sets it.
    /// </summary>
    internal bool FollowsCheckout { get; set; }
}
