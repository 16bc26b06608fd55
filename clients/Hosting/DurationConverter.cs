using System.ComponentModel;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// Lets the configuration binder read a <see cref="GoDuration"/> in addition to the formats of <see cref="TimeSpan"/>.
/// Thread-safe.
/// </summary>
internal sealed class DurationConverter : TimeSpanConverter
{
    private static readonly Lazy<TypeDescriptionProvider> Registration = new(() =>
        TypeDescriptor.AddAttributes(typeof(TimeSpan), new TypeConverterAttribute(typeof(DurationConverter)))
    );

    /// <summary>
    /// Makes this class the converter of every <see cref="TimeSpan"/> in the process. The binder looks converters up by
    /// type and ignores attributes on properties, so no narrower registration is possible.
    /// </summary>
    public static void Register() => _ = Registration.Value;

    public override object? ConvertFrom(ITypeDescriptorContext? context, CultureInfo? culture, object value)
    {
        if (value is not string text)
            return base.ConvertFrom(context, culture, value);
        if (GoDuration.TryParse(text.Trim()) is { } duration || TimeSpan.TryParse(text, culture, out duration))
            return duration;
        throw new FormatException(GoDuration.Hint);
    }
}
