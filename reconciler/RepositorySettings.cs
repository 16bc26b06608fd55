namespace GitOpsKafka.Reconciler;

/// <summary>The keys that configure only the reconciler's own repository, and never a GitSource.</summary>
internal static class RepositorySettings
{
    private static readonly (string Key, string Field)[] All =
    [
        ("Git:SignersFile", "signers"),
        ("Git:CaFile", "trustedCertificates"),
        ("Git:KnownHostsFile", "credentials"),
        ("Git:SshKeyFile", "credentials"),
        ("Git:TokenFile", "credentials"),
        ("Git:PasswordFile", "credentials"),
        ("Git:Username", "credentials"),
        ("Git:UsernameFile", "credentials"),
        ("Git:Branch", "branch"),
        ("Git:Tag", "tag"),
        ("Git:Semver", "semver"),
        ("Git:Commit", "commit"),
        ("Git:Path", "path"),
        ("Git:DefaultNamespace", "defaultNamespace"),
        ("Git:Helm", "helm"),
        ("Git:PollInterval", "interval"),
        ("Reconciler:Prune", "prune"),
        ("Reconciler:MaximumDeletes", "maximumDeletes"),
        ("Reconciler:RestoreDrift", "restoreDrift"),
    ];

    /// <summary>Registers a warning for each of these keys that is set in a reconciler without a repository.</summary>
    public static void AddIgnoredRepositorySettings(this IServiceCollection services, IConfiguration configuration)
    {
        foreach (var (key, field) in All.Where(setting => configuration.GetSection(setting.Key).Exists()))
        {
            services.AddSingleton(
                new IgnoredSetting(
                    key,
                    $"it does not apply to GitSources, and Git:Url is not set; set spec.{field} of each GitSource"
                )
            );
        }
    }
}
