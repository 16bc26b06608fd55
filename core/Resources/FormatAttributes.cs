using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources;

/// <summary>Requires a field to be a DNS subdomain, such as the name of a Secret.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DnsSubdomainAttribute : RegularExpressionAttribute
{
    public DnsSubdomainAttribute()
        : base(NamePatterns.Subdomain) => ErrorMessage = NamePatterns.SubdomainHint;
}

/// <summary>Requires a field to be a DNS label, such as the name of a namespace.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DnsLabelAttribute : RegularExpressionAttribute
{
    public DnsLabelAttribute()
        : base(NamePatterns.Label) => ErrorMessage = NamePatterns.LabelHint;
}

/// <summary>Requires a field to be a <see cref="DurationText"/>.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DurationAttribute : RegularExpressionAttribute
{
    public DurationAttribute()
        : base(DurationText.Pattern) => ErrorMessage = DurationText.Hint;
}
