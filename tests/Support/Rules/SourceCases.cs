using GitOpsKafka.Core.Kinds.Sources;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class SourceCases
{
    private const string Https = "https://git.example.com/payments.git";

    private const string Ssh = "ssh://git@git.example.com/payments.git";

    private const string Scp = "git@git.example.com:team/payments.git";

    private static readonly CommitStatusSpec Status = new()
    {
        Provider = GitProvider.Gitea,
        SecretRef = new ObjectRef { Name = "payments-status" },
    };

    public static GitSource Payments { get; } =
        new()
        {
            Kind = GitSource.KindName,
            Metadata = new ResourceMetadata { Name = "payments", Namespace = "streaming" },
            Spec = new GitSourceSpec { Url = Https, Branch = "main" },
        };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "GS-11",
            Create(
                WithSpec(Payments.Spec with { Url = "http://git.example.com/team/payments.git", CommitStatus = Status })
            ),
            "spec.commitStatus.apiUrl: Required value: cannot be derived from an http:// or git:// URL; "
                + "set the HTTPS URL of the API",
            Create(WithSpec(Payments.Spec with { CommitStatus = Status }))
        ),
        Denies(
            "GS-01",
            Create(
                WithSpec(
                    Payments.Spec with
                    {
                        Url = "http://git.example.com/payments.git",
                        Credentials = new ObjectRef { Name = "payments-git" },
                    }
                )
            ),
            "spec.credentials: Forbidden: would be sent in clear text; use an https:// URL",
            Create(WithSpec(Payments.Spec with { Credentials = new ObjectRef { Name = "payments-git" } }))
        ),
        Denies(
            "GS-01",
            Create(
                WithSpec(
                    Payments.Spec with
                    {
                        Url = "git://git.example.com/payments.git",
                        TrustedCertificates = CaCertificate,
                    }
                )
            ),
            "spec.trustedCertificates: Forbidden: applies only to HTTPS; use an https:// URL",
            Create(WithSpec(Payments.Spec with { TrustedCertificates = CaCertificate }))
        ),
        Denies(
            "GS-01",
            Create(WithSpec(Payments.Spec with { Url = Ssh })),
            "spec.credentials: Required value: an SSH URL requires a Secret with ssh-privatekey and known_hosts",
            Create(
                WithSpec(
                    Payments.Spec with
                    {
                        Url = Ssh,
                        Credentials = new ObjectRef { Name = "payments-git" },
                    }
                )
            )
        ),
        Denies(
            "GS-01",
            Create(WithSpec(Payments.Spec with { Url = Scp })),
            "spec.credentials: Required value: an SSH URL requires a Secret with ssh-privatekey and known_hosts",
            Create(
                WithSpec(
                    Payments.Spec with
                    {
                        Url = Scp,
                        Credentials = new ObjectRef { Name = "payments-git" },
                    }
                )
            )
        ),
        Denies(
            "GS-01",
            Create(WithSpec(Payments.Spec with { Url = "https://ada@git.example.com/payments.git" })),
            "spec.credentials: Required value: the URL has a user name, which may be a token; "
                + "remove it, or reference a Secret with the password",
            Create(
                WithSpec(Payments.Spec with { Url = "https://contoso@dev.azure.com/contoso/Streaming/_git/payments" })
            )
        ),
        Denies(
            "GS-01",
            Create(
                WithSpec(
                    Payments.Spec with
                    {
                        Url = "https://glpat-example@git.example.com/payments.git",
                        Credentials = new ObjectRef { Name = "payments-git" },
                    }
                )
            ),
            "spec.url: Forbidden: must not contain a token; put the token in the Secret of spec.credentials",
            Create(
                WithSpec(
                    Payments.Spec with
                    {
                        Url = "https://ada@git.example.com/payments.git",
                        Credentials = new ObjectRef { Name = "payments-git" },
                    }
                )
            )
        ),
        Denies(
            "GS-02",
            Create(WithSpec(Payments.Spec with { Path = "../other" })),
            "spec.path: Invalid value: \"../other\": must be a relative path that uses '/' as the separator "
                + "and does not contain '..'",
            Create(WithSpec(Payments.Spec with { Path = "clusters/..." }))
        ),
        Denies(
            "GS-02",
            Create(WithSpec(Payments.Spec with { Path = "/clusters" })),
            "spec.path: Invalid value: \"/clusters\": must be a relative path that uses '/' as the separator "
                + "and does not contain '..'",
            Create(WithSpec(Payments.Spec with { Path = "clusters/" }))
        ),
        Denies(
            "GS-02",
            Create(WithSpec(Payments.Spec with { Path = @"clusters\eu" })),
            @"spec.path: Invalid value: ""clusters\\eu"": must be a relative path that uses '/' as the separator and does not contain '..'",
            Create(WithSpec(Payments.Spec with { Path = "clusters/eu" }))
        ),
        Denies(
            "GS-03",
            Create(WithSpec(Payments.Spec with { Branch = "refs/heads/main" })),
            "spec.branch: Invalid value: \"refs/heads/main\": must be the short name, such as main",
            Create(WithSpec(Payments.Spec with { Branch = "release/4.2" }))
        ),
        Denies(
            "GS-03",
            Create(WithSpec(Payments.Spec with { Branch = "ma in" })),
            "spec.branch: Invalid value: \"ma in\": is not a valid Git branch name",
            Create(Payments)
        ),
        InvalidBranchCase("feature/", "feature/cart"),
        InvalidBranchCase("release/4..2", "release/4.2"),
        InvalidBranchCase("release/4.", "release/4"),
        InvalidBranchCase("fix/.env", "fix/dot.env"),
        InvalidBranchCase("main.lock", "main.locked"),
        Denies(
            "GS-05",
            Create(WithSpec(Payments.Spec with { Tag = "v1.*" })),
            "spec.tag: Invalid value: \"v1.*\": "
                + "must be the short name of a tag, such as v1.4.0; for a range, use spec.semver",
            Create(WithSpec(Payments.Spec with { Tag = "v1.4.0" }))
        ),
        Denies(
            "GS-05",
            Create(WithSpec(Payments.Spec with { Semver = "latest" })),
            "spec.semver: Invalid value: \"latest\": "
                + "must be a version range such as 1.x, ~1.4.2 or \">=1.0.0 <2.0.0\"",
            Create(WithSpec(Payments.Spec with { Semver = "1.x" }))
        ),
        Denies(
            "GS-05",
            Create(WithSpec(Payments.Spec with { Commit = "abc1234" })),
            "spec.commit: Invalid value: \"abc1234\": must be a full SHA of 40 lowercase hexadecimal digits",
            Create(WithSpec(Payments.Spec with { Commit = new string('a', 40) }))
        ),
        Denies(
            "GS-10",
            Create(WithSpec(Payments.Spec with { Helm = new HelmSpec { ValuesFiles = ["../prod.yaml"] } })),
            "spec.helm.valuesFiles[0]: Invalid value: \"../prod.yaml\": "
                + "must be a path from the repository root, without '..', ':', ',' or a backslash",
            Create(WithSpec(Payments.Spec with { Helm = new HelmSpec { ValuesFiles = ["environments/prod.yaml"] } }))
        ),
        Denies(
            "GS-04",
            Create(WithSpec(Payments.Spec with { Interval = "0s" })),
            "spec.interval: Invalid value: \"0s\": must be between 1s and 24h",
            Create(WithSpec(Payments.Spec with { Interval = "24h" }))
        ),
        Denies(
            "GS-04",
            Create(WithSpec(Payments.Spec with { Interval = "24h1s" })),
            "spec.interval: Invalid value: \"24h1s\": must be between 1s and 24h",
            Create(WithSpec(Payments.Spec with { Interval = "1s" }))
        ),
    ];

    private static SecretValue CaCertificate =>
        new()
        {
            SecretKeyRef = new SecretKeyRef { Name = "payments-git", Key = "ca.crt" },
        };

    private static RuleCase InvalidBranchCase(string branch, string validBranch) =>
        Denies(
            "GS-03",
            Create(WithSpec(Payments.Spec with { Branch = branch })),
            $"spec.branch: Invalid value: \"{branch}\": is not a valid Git branch name",
            Create(WithSpec(Payments.Spec with { Branch = validBranch }))
        );

    private static GitSource WithSpec(GitSourceSpec spec) => Payments with { Spec = spec };
}
