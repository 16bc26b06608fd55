namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>The stable ids of errors in the text itself, which are found before the kind is known.</summary>
public static class YamlRules
{
    public const string Syntax = "YAML-01";

    public const string Tab = "YAML-02";

    public const string Encoding = "YAML-03";

    public const string FileTooLarge = "YAML-04";

    public const string TooManyDocuments = "YAML-05";

    public const string DuplicateKey = "YAML-06";

    public const string KeyNotString = "YAML-07";

    public const string MergeKey = "YAML-08";

    public const string Tag = "YAML-09";

    public const string TooManyNodes = "YAML-10";

    public const string TooDeep = "YAML-11";

    public const string Number = "YAML-12";

    public const string Alias = "YAML-13";

    public const string Character = "YAML-14";

    public const string Directive = "YAML-15";

    public const string ConflictMarker = "YAML-16";

    public const string AliasExpansion = "YAML-17";

    /// <summary>A warning: the meaning of a value or key depends on the YAML parser.</summary>
    public const string Ambiguous = "YAML-18";

    /// <summary>A warning from <c>validate</c>: the input contains no GitOpsKafka resources.</summary>
    public const string NoManifests = "YAML-19";

    /// <summary>A warning: SOPS has encrypted a document that may be a GitOpsKafka resource.</summary>
    public const string Encrypted = "YAML-20";

    /// <summary>A value or key must be quoted, because kubectl, Kustomize or Helm would rewrite it.</summary>
    public const string Unquoted = "YAML-21";

    /// <summary>The last entry of a truncated list of errors.</summary>
    public const string Truncated = "YAML-99";
}
